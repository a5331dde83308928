package dev.pando.core;

/// Wraps a message from a server's own timer. Only servers that may move use it: the successor sets its own
/// timers, so these messages are not forwarded.
record TimerMessage(Object message) {

    /// The message inside a mailbox item.
    static Object unwrap(Object item) {
        Object sent = item instanceof Traced traced ? traced.item() : item;
        return sent instanceof TimerMessage(Object message) ? message : sent;
    }
}
