package dev.pando.global.internal.raft;

import dev.pando.core.NodeName;
import dev.pando.core.wire.WireName;
import io.microraft.RaftEndpoint;
import java.util.Collection;
import java.util.List;

/// A voter, as MicroRaft knows it: the same one after a restart, and another one when a node that was taken out
/// is added again, for it has forgotten what it has promised.
///
/// @param since the place in the log of the latest change of voters before it was added; 0 for founders
@WireName("dev.pando.global.RaftVoter")
public record RaftVoter(NodeName name, long since) implements RaftEndpoint {

    public static RaftVoter founder(NodeName name) {
        return new RaftVoter(name, 0);
    }

    public static RaftVoter of(RaftEndpoint endpoint) {
        return (RaftVoter) endpoint;
    }

    public static List<RaftVoter> all(Collection<RaftEndpoint> endpoints) {
        return endpoints.stream().map(RaftVoter::of).toList();
    }

    public static List<NodeName> names(Collection<RaftEndpoint> endpoints) {
        return endpoints.stream().map(endpoint -> of(endpoint).name()).toList();
    }

    @Override
    public Object getId() {
        return this;
    }

    @Override
    public String toString() {
        return since == 0 ? name.toString() : name + "#" + since;
    }
}
