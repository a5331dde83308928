/// The storage of entities. Only the modules of entities use this package.
///
/// - `EntityStore` is the contract. An `Operation` is one part of a transaction, and a `Result` its outcome.
/// - An entity has a `Key`, a `Row` with its state, and an inbox. An `Item` of the inbox is a message, a timer or an
///   action. `Changes` is what one commit of an entity writes.
@NullMarked
package dev.pando.sql.internal.entities;

import org.jspecify.annotations.NullMarked;
