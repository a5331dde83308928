package dev.pando.core;

/// The outcome of claiming a key.
public sealed interface Registration {

    /// The process holds the key now, under this token.
    record Registered(Token token) implements Registration {}

    /// The key was held already, possibly by the same process.
    record Taken(Pid pid) implements Registration {}
}
