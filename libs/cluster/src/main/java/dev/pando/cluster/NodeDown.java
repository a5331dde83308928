package dev.pando.cluster;

import dev.pando.core.NodeName;
import dev.pando.core.Notice;

/// A session has ended because the node is unreachable or was restarted. All signals of that session arrive before
/// this notice.
public record NodeDown(NodeName node, long incarnation, Reason reason) implements Notice {

    /// Why, as far as this node knows.
    public enum Reason {
        /// Its process has ended, or it did not answer for too long.
        UNREACHABLE,
        /// That node, or this one, has left the cluster gracefully.
        LEFT,
        /// One of the two has called [Cluster#disconnect].
        DISCONNECTED,
        /// A later incarnation of the node has connected.
        RESTARTED,
        /// It had lost this node for a while, or signals were lost; a new session follows.
        RENEWED
    }
}
