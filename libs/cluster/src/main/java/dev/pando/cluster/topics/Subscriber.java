package dev.pando.cluster.topics;

/// A callback for the messages of a [Topic], or the changes of a [Presence].
///
/// It runs on a virtual thread, outside of any process, and may block. The calls of one subscription never overlap,
/// and each happens-before the next. They may come from different threads.
///
/// @param <T> the type of the messages
@FunctionalInterface
public interface Subscriber<T> {

    /// Handles one message.
    ///
    /// @throws Exception to close the subscription, as when a client has disconnected
    void accept(T message) throws Exception;
}
