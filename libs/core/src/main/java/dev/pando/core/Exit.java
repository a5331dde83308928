package dev.pando.core;

/// Reports the exit of a linked process to a process that traps exits.
public record Exit(Pid from, ExitReason reason) implements Signal {}
