package dev.pando.core;

/// Notifies a [Handoff] server that the state of its predecessor is lost, so it has started with `init`. It is the
/// first signal that the server handles.
///
/// @param reason why there is no state
public record StateLost(ExitReason reason) implements Notice {}
