package dev.pando.horde.internal.registry;

import dev.pando.core.RegistryEntry;
import dev.pando.horde.ConflictPolicy;
import java.util.function.BinaryOperator;

/// Keeps the older registration with the values of both.
public record MergingPolicy(BinaryOperator<Object> values) implements ConflictPolicy {

    @Override
    public RegistryEntry keep(RegistryEntry older, RegistryEntry newer) {
        return older;
    }

    @Override
    public Object merge(RegistryEntry kept, RegistryEntry lost) {
        return values.apply(kept.value(), lost.value());
    }
}
