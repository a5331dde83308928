package dev.pando.core;

import static java.util.Objects.requireNonNull;

/// A named process of a given node, resolved there when the message arrives.
public record RemoteName(NodeName node, Name name) implements Dest {

    public RemoteName {
        requireNonNull(node, "node");
        requireNonNull(name, "name");
    }

    @Override
    public String toString() {
        return name + " on " + node;
    }
}
