package dev.pando.horde.internal.supervisor;

import dev.pando.core.ExitReason;

/// Why the supervisor stops a child that it starts again at once. The values are strings, which every node can
/// read.
public final class StopReasons {

    /// The child starts on another node.
    public static final ExitReason MOVE = ExitReason.shutdown("moved");

    /// A child has to restart with another state, see [FencedChildren] and [Merges].
    static final ExitReason RELOAD = ExitReason.shutdown("stale state");

    private StopReasons() {}
}
