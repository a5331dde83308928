package dev.pando.horde.internal.supervisor.protocol;

import dev.pando.core.NodeName;
import dev.pando.core.Pid;
import dev.pando.core.wire.WireName;

/// One incarnation of a node that owns children.
@WireName("dev.pando.horde.Owner")
public record Owner(NodeName node, long incarnation) {

    boolean is(NodeName other, long itsIncarnation) {
        return incarnation == itsIncarnation && node.equals(other);
    }

    public static Owner of(Entry entry) {
        Claim claim = entry.claim();
        return new Owner(claim.owner(), claim.token().incarnation());
    }

    public static Owner of(Pid server) {
        return new Owner(server.node(), server.incarnation());
    }
}
