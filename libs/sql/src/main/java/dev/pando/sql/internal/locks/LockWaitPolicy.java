package dev.pando.sql.internal.locks;

import java.util.Optional;

/// Decides how long one transaction stays in the queues of its locks.
public interface LockWaitPolicy {

    /// Takes an observation, and returns whether to cancel the wait. A store makes a few a second for each
    /// transaction, and only one at a time.
    ///
    /// @param wait empty if the transaction waits for no lock
    /// @param nanos on the store's clock
    boolean givesUp(Optional<LockWait> wait, long nanos);

    /// Whether this is its node's one wait that a pooler admits, however many other nodes wait.
    boolean isGuaranteed();

    /// The store cancels the wait, because a pooler has no connection left for an observation.
    void onPoolerExhausted();
}
