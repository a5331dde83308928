package dev.pando.core;

import dev.pando.core.wire.StateMigration;
import java.util.List;

/// A [GenServer] whose state survives a crash: each change is stored before its answer is sent.
///
/// ```java
/// record Account(String id) implements DurableServer<Account.Message, Account.Balance> {
///     sealed interface Message {}
///     record Deposit(long cents) implements Message, Call<Long> {}
///     record Balance(long cents) {}
///
///     public Durability durability() { return Durability.of("account/" + id); }
///
///     public Balance init() { return new Balance(0); }
///
///     public Step<Balance> handle(Message message, Balance balance) {
///         return switch (message) {
///             case Deposit deposit -> {
///                 Balance next = new Balance(balance.cents() + deposit.cents());
///                 yield Step.reply(deposit, next.cents(), next);
///             }
///         };
///     }
/// }
/// ```
///
/// The node needs a [StateStore] among its [Resources], such as `SqlStateStore` of `pando-sql`, and the server
/// among its [Protocols].
///
/// - **One commit.** The state that a callback returns, its answers, and the durable timers that it sets or
///   cancels are one transaction. So is the state from [#init] or [#restore]. No answer is sent before the commit,
///   even if another process gives it through a [From].
/// - **A request with an id is handled once**, even if the server crashes and the request is sent again: see
///   [Node#callOnce] and `Router`. Its answer is never older than a confirmed change. A plain call that changes
///   nothing is answered from memory.
/// - **One process at a time can change the state.** When a server starts, the store stops accepting writes from
///   its predecessor, wherever that runs (fencing). The predecessor exits at its next change, without an answer.
/// - **While the store is unavailable** the server keeps its state and retries. Calls fail with [StateNotStored],
///   which says whether the request was handled.
///
/// The state is a record, a sealed interface, a collection or a JDK value. Treat it as immutable: the collections
/// of a state that was read cannot be changed. The server serializes the state after each callback, and stores it
/// if the bytes differ. Messages to other processes are sent at once, not after the commit.
///
/// A durable server needs no [Handoff]: when it moves, it reads its state on the other node.
///
/// @param <M> the protocol; its messages implement [Call] or [Cast]
/// @param <S> the state, which is stored as a whole
public interface DurableServer<M, S> extends GenServer<M, S> {

    /// Says under which key the state is stored, and how. Runs first, once in each process.
    Durability durability() throws Exception;

    /// Makes the first state if none is stored under the key.
    @Override
    S init() throws Exception;

    /// Runs instead of [#init] if a state is stored. Set timers and monitors here.
    default S restore(S stored) throws Exception {
        return stored;
    }

    /// Converts states that earlier builds stored as another type, or with renamed or retyped fields.
    ///
    /// ```java
    /// record Balance(long cents) {}
    ///
    /// public List<StateMigration<Balance>> migrations() {
    ///     return List.of(StateMigration.from(Long.class, Balance::new));
    /// }
    /// ```
    ///
    /// At most one migration runs, before [#restore]: the one whose former type fits the stored state best, if
    /// that fits better than `S`. The result is stored with the next change. If the migration throws, the server
    /// does not start, and the stored state stays as it is.
    ///
    /// You need no migration to remove a field, to widen a number, or to make a field `Optional`. A new `Optional`,
    /// collection or primitive field starts empty, zero or false. Any other needs `@WireDefault` or a migration.
    default List<StateMigration<S>> migrations() {
        return List.of();
    }

    /// A [StateStore]. Add it to the list if the server needs other resources as well.
    @Override
    default List<Class<?>> resources() {
        return List.of(StateStore.class);
    }
}
