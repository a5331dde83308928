package dev.pando.horde;

import java.time.Instant;

/// How a child of a [DistributedSupervisor] came to the node that owns it.
///
/// @param time when that node became the owner, by its own clock
public record Arrival(Instant time, Cause cause) {

    /// Why a node owns a child.
    public enum Cause {
        /// A caller asked for the child, and it was not running.
        STARTED,
        /// Its former node was lost, or stopped and had not handed it over.
        TAKEN_OVER,
        /// Its former node was about to stop, and handed it over.
        DRAINED,
        /// [DistributedSupervisor#move] was called.
        MOVED,
        /// The placement now prefers another node, see [Redistribution].
        REDISTRIBUTED
    }
}
