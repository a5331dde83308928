package dev.pando.core;

import static java.util.Objects.requireNonNull;

/// A destination that resolves to the current holder of a registry key. It is not serializable, because each node
/// has its own registry object.
public record Via(Registry registry, Object key) implements Dest {

    public Via {
        requireNonNull(registry, "registry");
        requireNonNull(key, "key");
    }

    @Override
    public String toString() {
        return key + " in " + registry;
    }
}
