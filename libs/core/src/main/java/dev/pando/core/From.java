package dev.pando.core;

/// The return address of one call, for an answer after `handle` has returned. May be given to other processes,
/// also on other nodes; the first answer counts, later ones are dropped.
///
/// The answer to a call of a [DurableServer] waits for that server: for its current callback, and for the commit.
public record From<R>(Ref ref, Pid server) {

    /// Answers from inside a process; see [Node#reply] for elsewhere. The answer to a `Call<Void>` is null.
    public void reply(R value) {
        Self.node().reply(this, value);
    }
}
