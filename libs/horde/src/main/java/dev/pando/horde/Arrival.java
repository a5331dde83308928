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
        /// The child's former node was lost, or stopped without handing the child over.
        TAKEN_OVER,
        /// The child's former node was about to stop, and handed the child over.
        DRAINED,
        /// [DistributedSupervisor#move] was called.
        MOVED,
        /// The placement now prefers another node, see [Redistribution].
        REDISTRIBUTED
    }
}
