package dev.pando.core;

/// Asks a server or supervisor to shut down gracefully. It works from any sender, and whether or not the receiver
/// traps exits.
record StopRequest(ExitReason reason) {}
