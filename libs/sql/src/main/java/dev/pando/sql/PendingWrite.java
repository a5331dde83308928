package dev.pando.sql;

/// A write that a [BatchWriter] has taken.
///
/// @param <R> the result of a write
public interface PendingWrite<R> {

    /// Waits until the write is committed or refused, at most for the time that [BatchWriter#submit] was given. Can be
    /// called more than once, and always ends in the same way.
    ///
    /// @throws WriteException if the write failed or its time is up
    R await();

    /// Whether [#await] returns at once.
    boolean isDone();
}
