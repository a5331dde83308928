package dev.pando.observer.console;

/// What the holder of a token may do in a [Console].
public enum Role {
    /// Looks at everything but states, the content of messages, timers and jobs, and the texts of exceptions.
    READ,
    /// Looks at everything, and carries out actions.
    OPERATE
}
