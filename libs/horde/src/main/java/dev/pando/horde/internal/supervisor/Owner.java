package dev.pando.horde.internal.supervisor;

import dev.pando.core.NodeName;
import dev.pando.core.wire.WireName;

/// A node that owns children, from one of its starts to its end.
@WireName("dev.pando.horde.Owner")
record Owner(NodeName node, long incarnation) {

    static Owner of(Entry entry) {
        Claim claim = entry.claim();
        return new Owner(claim.owner(), claim.token().incarnation());
    }
}
