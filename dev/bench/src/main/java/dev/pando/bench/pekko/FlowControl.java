package dev.pando.bench.pekko;

/// Whether Pekko's senders wait for acknowledgements.
public enum FlowControl {
    /// A sender waits until the other node says that it has what came before.
    ACKED,
    /// Not at all: what does not fit into the queue to the other node is dropped.
    NONE
}
