package dev.pando.compat.refactoring;

import dev.pando.core.Call;
import dev.pando.core.GenServer;
import dev.pando.core.Handoff;
import dev.pando.core.Self;
import dev.pando.core.Step;

/// The behaviour of a generated worker. It is public because those are in other packages.
///
/// @param <M> the messages of its build
/// @param <S> the state of its build
@SuppressWarnings("unchecked") // the oracle makes the values of the worker's own build
public interface GeneratedWorker<M, S> extends GenServer<M, S>, Handoff.AsIs<S> {

    String id();

    /// The part of its spec that refactorings change.
    Object arguments();

    @Override
    default S init() {
        return (S) Self.resource(WorkerOracle.class).init(this);
    }

    @Override
    default S restore(S state, int version) {
        Self.resource(WorkerOracle.class).restored(this, state);
        return state;
    }

    @Override
    default Step<S> handle(M message, S state) {
        return (Step<S>) Self.resource(WorkerOracle.class).handle(this, (Call<Object>) message, state);
    }
}
