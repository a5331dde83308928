/// The store of entities on PostgreSQL, SQLite and H2.
///
/// - `JdbcEntityStore` runs each method as a transaction of a `Database`.
/// - `ShardTable`, `EntityTable`, `ItemTable` and `ItemQueries` have the statements, and `DueScan` those that find
///   work. `Product` has the SQL that differs between databases. `ItemTable` has the design note on inboxes.
/// - `PostgresBatch` runs a list of operations in one round trip, and has the design note on the fence. `SerialBatch`
///   runs them one by one on an embedded database.
@NullMarked
package dev.pando.sql.internal.entities.jdbc;

import org.jspecify.annotations.NullMarked;
