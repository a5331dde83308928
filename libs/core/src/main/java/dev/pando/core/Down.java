package dev.pando.core;

/// Reports that a monitored process has ended. Each monitor delivers exactly one.
///
/// @param target the destination as given to [Self#monitor]
public record Down(Ref ref, Dest target, ExitReason reason) implements Signal {}
