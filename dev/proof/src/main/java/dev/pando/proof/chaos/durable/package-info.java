/// `pando chaos durable`: disturbs nodes that run durable servers, and their database. Start with [DurableScenario].
///
/// - The nodes: [DurableNode] runs the clients and each [SequenceServer], the durable server.
/// - The faults: [DurableFault].
/// - The check: [Acknowledgements] compares what clients were answered with what the servers have stored.
@NullMarked
package dev.pando.proof.chaos.durable;

import org.jspecify.annotations.NullMarked;
