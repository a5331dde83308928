package dev.pando.cluster.internal.groups;

import dev.pando.core.Cast;
import dev.pando.core.NodeName;

/// The messages of a scope's server: from its peers, its table and its own timers.
public sealed interface GroupProtocol
        permits GroupProtocol.Changed, GroupProtocol.Flush, GroupProtocol.Overdue, GroupSync {

    /// Members on this node have come or gone.
    record Changed() implements GroupProtocol, Cast {}

    /// Timer: send the pending changes to the peers.
    record Flush() implements GroupProtocol, Cast {}

    /// Timer: a node whose server failed has not started another one in time.
    record Overdue(NodeName node, long since) implements GroupProtocol, Cast {}
}
