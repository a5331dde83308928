package dev.pando.core.spi;

import org.jspecify.annotations.Nullable;

/// Holds what [Tracing#bind] was given: fields of an interface are final.
final class BoundTracing {

    static volatile @Nullable Tracing tracing;

    private BoundTracing() {}
}
