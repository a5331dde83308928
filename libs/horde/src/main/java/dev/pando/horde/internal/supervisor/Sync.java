package dev.pando.horde.internal.supervisor;

import dev.pando.core.Pid;
import dev.pando.core.wire.Feature;
import dev.pando.core.wire.Requires;
import dev.pando.core.wire.WireName;
import java.util.List;

/// What the servers of one supervisor on different nodes tell each other to have the same records.
sealed interface Sync {

    Pid server();

    /// The first message between two servers. The receiver introduces itself as well, and sends all its records.
    ///
    /// @param since stamp of the server's start; older claims of its node ended with an earlier server
    /// @param resources the types of resources of the node
    /// @param leaving whether the node stops and takes no children any more
    @WireName("dev.pando.horde.Sync$Introduction")
    record Introduction(Pid server, long since, List<String> resources, boolean leaving) implements Sync {}

    /// The sender's node stops and takes no children any more.
    @WireName("dev.pando.horde.Sync$Leaving")
    record Leaving(Pid server) implements Sync {}

    /// Reverts [Leaving]: the sender takes children again.
    @Requires(Feature.HEALTH)
    record Undrained(Pid server) implements Sync {}

    /// Records of children that the sender owns or nobody does, and tombstones: all of them at first, and later
    /// what has changed. The receiver takes the tombstones in first.
    @WireName("dev.pando.horde.Sync$News")
    record News(Pid server, List<Entry> entries, List<Tombstone> tombstones) implements Sync {}

    /// Ends the first copy: the sender has told all it knew.
    @WireName("dev.pando.horde.Sync$Told")
    record Told(Pid server) implements Sync {}
}
