package dev.pando.observer.console;

/// What the holder of a token may do in a [Console].
public enum Role {
    /// Looks at everything but the states of entities and the content of their messages, timers and jobs.
    READ,
    /// Looks at everything, and carries out actions.
    OPERATE
}
