package dev.pando.core.internal.lifecycle;

/// Marks a server of Pando whose `terminate` is quick and uses no worker. So a [NodeDrain] keeps neither time nor
/// workers for it.
public interface Infrastructure {}
