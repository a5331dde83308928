/// `pando chaos entities`: disturbs nodes that run entities, and their database. Start with [EntitiesScenario].
///
/// - The nodes: [Deployment] starts the database and each [EntitiesNode], which runs [Account]s.
/// - The workload: [Clients] send each [Order] through a [NodeConnection].
/// - The faults: [EntitiesFault] lists them, and [EntitiesFaults] injects them.
/// - The checks: [Audit] compares the history with the journals of the accounts.
@NullMarked
package dev.pando.proof.chaos.entities;

import org.jspecify.annotations.NullMarked;
