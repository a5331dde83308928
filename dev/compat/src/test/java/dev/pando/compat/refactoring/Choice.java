package dev.pando.compat.refactoring;

/// A generic sealed interface for the generated builds.
public sealed interface Choice<T> {
    record Some<V>(V value) implements Choice<V> {}

    record None<V>() implements Choice<V> {}
}
