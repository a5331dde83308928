package dev.pando.horde.internal.supervisor;

import dev.pando.core.NodeName;
import dev.pando.core.Token;
import dev.pando.core.wire.WireName;

/// A node's claim to own a child. All nodes choose the same winner among several claims, in whatever order they
/// receive them.
///
/// @param token identifies the claim by its node and its time
/// @param takeOvers how often another node has claimed the child since its first start, because its owner was
///     lost
/// @param origin the token of the last claim that was a start or a take-over; hand-overs since then keep it
@WireName("dev.pando.horde.Claim")
record Claim(Token token, int takeOvers, Token origin) {

    /// The claim of a start or a take-over.
    Claim(Token token, int takeOvers) {
        this(token, takeOvers, token);
    }

    /// The claim of the node that adopts the child. Against third claims it counts as old as this claim. Against
    /// this claim it counts as younger, so it loses until this claim is given up.
    Claim handedOver(Token next) {
        return new Claim(next, takeOvers, origin);
    }

    /// Whether the child was handed over by a living node.
    boolean isHandedOver() {
        return !token.equals(origin);
    }

    NodeName owner() {
        return token.node();
    }

    boolean isOf(NodeName node, long incarnation) {
        return token.incarnation() == incarnation && token.node().equals(node);
    }

    /// Whether this claim wins a conflict between two living owners. Fewer take-overs win, then the older claim,
    /// then the lower node name, then the earlier incarnation. This order is total, so all nodes choose the same
    /// winner.
    boolean beats(Claim other) {
        if (takeOvers != other.takeOvers) {
            return takeOvers < other.takeOvers;
        }
        int age = origin.compareTo(other.origin);
        return age != 0 ? age < 0 : token.compareTo(other.token) < 0;
    }

    /// Whether this claim came after the other in the history of a key.
    boolean follows(Claim other) {
        return takeOvers != other.takeOvers ? takeOvers > other.takeOvers : token.compareTo(other.token) > 0;
    }
}
