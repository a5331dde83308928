package dev.pando.core;

/// A message from the runtime, outside the protocol of the process. It arrives in the mailbox like any other.
public sealed interface Signal permits Down, Exit, Initialized, Notice {}
