package dev.pando.core;

import org.jspecify.annotations.Nullable;

/// Receives the duration and outcome of each call that a node makes, see [Node#observeCalls]. `CallMeters` in
/// `pando-observer` turns them into meters.
@FunctionalInterface
public interface CallObserver {

    /// Runs on the caller's thread after a `call` or an attempt of `callOnce`. It must neither block nor throw.
    ///
    /// @param request the type of the request
    /// @param nanos from sending the request to its outcome
    /// @param failure why there is no answer; `null` if there is one
    void called(Class<?> request, long nanos, @Nullable ExitReason failure);
}
