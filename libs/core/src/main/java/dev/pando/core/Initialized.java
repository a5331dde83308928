package dev.pando.core;

/// Reports that a behaviour started with [Self#launch] has finished `init` and handles messages.
public record Initialized(Pid pid) implements Signal {}
