/// `pando chaos durable`: disturbs nodes that run durable servers, and their database. Start with [ChaosDurableRun].
///
/// - The nodes: [ChaosDurableNode] runs the clients and each [ChaosRecord], the durable server.
/// - The database: [ChaosDatabase]. The faults: [ChaosDurableFault].
/// - The check: [ChaosAccounts] compares what clients were answered with what the servers have stored.
@NullMarked
package dev.pando.proof.chaos.durable;

import org.jspecify.annotations.NullMarked;
