package dev.pando.core.spi;

import org.jspecify.annotations.Nullable;

/// Holds the argument of [Tracing#bind], because an interface cannot have a mutable field.
final class BoundTracing {

    static volatile @Nullable Tracing tracing;

    private BoundTracing() {}
}
