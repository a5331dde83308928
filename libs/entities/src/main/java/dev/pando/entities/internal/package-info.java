/// The runtime of entities. `Turn` has the design note, and `Header` the one on retries.
///
/// Starting
/// - `Launcher` makes the node from `Settings` and its `Stores` from the `Databases`, and `Lifecycle` ends them.
///   `EntityRuntime` holds what the node's processes share, and a `Home` what belongs to one store.
/// - `Kinds` has a `Kind` for each class of entity. `EntityId` converts between a record and its stored id.
///
/// The path of a request
/// - `Client` serializes it, and a `Route` retries until one of the `Shards` answers (`ShardProtocol`). One-way
///   requests wait in a `SendQueue`. `OpenRequests` numbers them all, and `RetryThrottle` limits their retries.
/// - The shard's `ShardState` queues it at the entity's `Activation`, which an `ActivationTable` keeps in memory.
/// - A `Turn` runs the `Handler` in a `HandlerScope` for each request. It keeps the results in a `WorkingState`,
///   `PendingChanges` and `IdempotentAnswers`.
/// - The node's `Committer` writes the changes of all turns in one transaction.
///
/// Between regions
/// - An entity's `Address` names its home. `Gateways` finds a `Gateway` there, which forwards a request or runs a
///   `HomeQuery`.
/// - An `OutboxTurn` sends a `Batch` of `Envelope`s to an `InletTurn`. Like `Turn`, each is a `FencedTurn`.
/// - `Late` opens the shared database of a node that has started without it.
///
/// In the background
/// - `LeaseKeeper` renews the node's lease, and `InboxPoller` wakes entities that have messages, timers or actions.
/// - `ActionRunner` runs actions. `Maintenance` passivates idle entities, and drains a node that has no database.
///
/// `Catalog` lists ids and dead letters. `Counters`, `Inspector` and `Census` serve `EntityObserver`.
@NullMarked
package dev.pando.entities.internal;

import org.jspecify.annotations.NullMarked;
