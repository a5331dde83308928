package dev.pando.core;

/// Notifies a server that no message arrived within the time set by [Self#idleAfter].
public record Idle() implements Notice {}
