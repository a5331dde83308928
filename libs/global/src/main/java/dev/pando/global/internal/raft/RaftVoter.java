package dev.pando.global.internal.raft;

import dev.pando.core.NodeName;
import dev.pando.core.wire.WireName;
import io.microraft.RaftEndpoint;
import java.util.Collection;
import java.util.List;

/// The identity of a voter in MicroRaft. It survives a restart. A node that is removed and added again gets a new
/// identity, because it has forgotten its votes.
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
