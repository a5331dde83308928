package dev.pando.spring.internal.transaction;

/// A resource that is bound to the thread of a write, and follows its transaction.
interface Participant {

    boolean isRollbackOnly();

    /// Sends all pending SQL. The connection is unusable afterwards.
    default void prepare() {}

    /// Runs on another thread, once the transaction has ended.
    default void complete(boolean committed) {}
}
