package dev.pando.core;

/// An event that the runtime sends to subscribers, such as a node joining or leaving. Implement it with a record.
public non-sealed interface Notice extends Signal {}
