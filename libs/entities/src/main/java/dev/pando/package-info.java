/// Entities: durable things that you call by id from any node, in a cluster that needs only a database.
///
/// - [dev.pando.Pando] starts a node and calls entities.
/// - [dev.pando.Entity] is the address and the behaviour of an entity, and [dev.pando.Ask] a request to it.
///   An [dev.pando.InMemoryEntity] stores no state.
/// - [dev.pando.Effects] commit with the state: messages, timers, and an [dev.pando.Action] on the outside world.
///   A [dev.pando.Job] also reports its outcome.
/// - [dev.pando.EntityException] says why a call has failed. A [dev.pando.DeadLetter] is an effect that has failed
///   too often.
///
/// The runtime is in `dev.pando.entities.internal`.
@NullMarked
package dev.pando;

import org.jspecify.annotations.NullMarked;
