package dev.pando.core;

/// A new process, and the monitor with which its starter watches it.
public record Monitored(Pid pid, Ref monitor) {}
