/// The data that callers and health checks read without asking the server. It outlives the server, and any thread
/// may read it.
///
/// - [ChildDirectory]: where callers look children up
/// - [Gateways]: where they find a server in another scope
/// - [JoinGate]: holds their requests back while the node joins
/// - [Outages], [WorkerSymptoms], [LossLedger]: children that are down, crash or hang, and lost states
/// - [Readiness]: whether this node's build may serve
@NullMarked
package dev.pando.horde.internal.supervisor.directory;

import org.jspecify.annotations.NullMarked;
