package dev.pando.core;

/// Turns the state of one [DurableServer] into the stored bytes and back. Only the server's own process uses it.
final class StateCodec<S> {

    private final Node node;

    StateCodec(DurableServer<?, S> server, Node node) {
        this.node = node;
    }

    /// Reads the stored state, once, when the server starts.
    ///
    /// @throws dev.pando.core.wire.WireException if this build cannot read it
    @SuppressWarnings("unchecked") // whether the type fits is seen when the state is used
    S read(byte[] stored) throws Exception {
        return (S) node.decode(stored);
    }

    /// An immutable copy of a first state, as a later start would read it.
    ///
    /// @throws dev.pando.core.wire.WireException if the state is not serializable
    @SuppressWarnings("unchecked") // as in `read`
    S copy(S first) {
        return (S) node.decode(node.encode(first));
    }

    /// The bytes to store. Runs after each callback, and gives the same bytes for a state that has not changed.
    ///
    /// @throws dev.pando.core.wire.WireException if the state cannot be stored
    byte[] write(S state) {
        return node.encode(state);
    }
}
