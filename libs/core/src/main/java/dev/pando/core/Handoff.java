package dev.pando.core;

/// Implement this to keep a server's state when it moves to another node.
///
/// ```java
/// record Counter() implements GenServer<Counter.Next, Integer>, Handoff.AsIs<Integer> {
///     record Next() implements Call<Integer> {}
///     public Integer init() { return 0; }
///     public Step<Integer> handle(Next next, Integer sum) { return Step.reply(next, sum + 1, sum + 1); }
/// }
/// ```
///
/// [AsIs] suits a state that can travel. If the state holds what cannot, such as a connection, implement [#export]
/// and [#restore] yourself.
///
/// A child of a `DistributedSupervisor` moves when its node stops in order, or when it is told to. After a crash
/// of the node there is no state to move.
///
/// The supervisor's runtime asks for the state between two messages. From then on the process handles nothing.
/// What still arrives goes to the process that takes its place, or is handled here after all when there is none.
///
/// Only the state travels, and the answers to requests that have an id ([Node#callOnce]). Names, claims, links,
/// monitors and timers do not: set them up again in [#restore]. What the timers have sent, and the process has not
/// handled, is dropped.
///
/// The process releases its names in cluster-wide registries once its state is exported, so that `restore` can claim
/// them. If the move fails, it claims them again, with new tokens, before it handles the next message.
///
/// @param <S> the state of the server
/// @param <T> what travels of it: a record, a sealed interface or a JDK value, part of the node's [Protocols]
public interface Handoff<S, T> {

    /// What is to go on elsewhere; the state is not used afterwards unless the move fails.
    T export(S state) throws Exception;

    /// The first state of the process that takes another one's place; called instead of [GenServer#init], under
    /// the same rules.
    ///
    /// @param version the [#version] of whoever has exported it
    S restore(T exported, int version) throws Exception;

    /// Takes in the state of a copy that has to stand back, after a partition in which both ran. Drops it by
    /// default.
    ///
    /// Runs between two messages. An exception is logged, and the state stays as it was. When links break
    /// just then, one state can come twice: let the result be the same.
    default S merge(S state, T other, int version) throws Exception {
        return state;
    }

    /// Goes with what is exported, for releases that differ in more than added and removed fields.
    default int version() {
        return 1;
    }

    /// A [Handoff] whose state travels as it is: a record, a sealed interface or a JDK value.
    ///
    /// @param <S> the state of the server
    interface AsIs<S> extends Handoff<S, S> {

        /// The state itself.
        @Override
        default S export(S state) throws Exception {
            return state;
        }

        /// The state as it was exported. Override this to set up names, monitors and timers again.
        @Override
        default S restore(S exported, int version) throws Exception {
            return exported;
        }
    }
}
