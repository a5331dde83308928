package dev.pando.horde.internal.supervisor;

import dev.pando.core.NodeName;
import dev.pando.core.Token;
import dev.pando.core.wire.WireName;

/// A node's claim to own a child. Of several claims all nodes choose the same one, in whatever order they hear
/// of them.
///
/// @param token names the claim: who made it, and when
/// @param takeOvers how often another node has claimed the child since its first start, because its owner was
///     lost
/// @param origin the token of the last claim that was a start or a take-over; hand-overs since then keep it
@WireName("dev.pando.horde.Claim")
record Claim(Token token, int takeOvers, Token origin) {

    /// The claim of a start or a take-over.
    Claim(Token token, int takeOvers) {
        this(token, takeOvers, token);
    }

    /// The claim of the node that the child is handed over to. Against claims of others it counts as old as
    /// this one. Against this one, until that is given up, it is the younger.
    Claim handedOver(Token next) {
        return new Claim(next, takeOvers, origin);
    }

    /// Whether the child came from a node that was there.
    boolean isHandedOver() {
        return !token.equals(origin);
    }

    NodeName owner() {
        return token.node();
    }

    boolean isOf(NodeName node, long incarnation) {
        return token.incarnation() == incarnation && token.node().equals(node);
    }

    /// Whether this claim wins when two living owners meet: the one with fewer take-overs, else the older one,
    /// else the one whose node's name, or start, comes first. This is a total order, so all nodes decide alike.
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
