package dev.pando.observer.console;

/// What the holder of a token may do in a [Console].
public enum Role {
    /// Looks at everything.
    READ,
    /// Carries out actions, too.
    OPERATE
}
