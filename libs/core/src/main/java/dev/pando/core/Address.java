package dev.pando.core;

/// A destination that one node can resolve without a registry. It can be sent to other nodes.
public sealed interface Address extends Dest permits Pid, Name {}
