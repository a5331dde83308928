package dev.pando.global.internal;

import dev.pando.core.NodeName;
import dev.pando.core.Pid;
import dev.pando.core.Token;
import dev.pando.core.wire.WireName;

/// The holder of a key, and its token.
///
/// @param stamp of the token; grows with each grant of any key
@WireName("dev.pando.global.Holder")
public record Holder(NodeName node, long incarnation, long serial, long stamp) {

    public Pid pid() {
        return new Pid(node, incarnation, serial);
    }

    public Token token() {
        return new Token(stamp, node, incarnation);
    }
}
