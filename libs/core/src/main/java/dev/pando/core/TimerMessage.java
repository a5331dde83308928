package dev.pando.core;

/// A message from a timer of the server that finds it in its mailbox. Only for servers that may move: the process that
/// takes their place sets its own timers, so what theirs have sent is not passed on to it.
record TimerMessage(Object message) {

    /// What an item of a mailbox is to its process.
    static Object unwrap(Object item) {
        Object sent = item instanceof Traced traced ? traced.item() : item;
        return sent instanceof TimerMessage(Object message) ? message : sent;
    }
}
