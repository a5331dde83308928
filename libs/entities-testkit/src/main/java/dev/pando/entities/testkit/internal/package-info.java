/// The stand-ins for the database and the network.
///
/// - [MemoryEntityStore] keeps the rows, with [ShardTable] and [Inboxes]. [SimulatedEntityStore] adds latency and
///   faults to it, and an [Interceptor].
/// - [SingleMemberEngine] forms a cluster of one node without a socket.
@NullMarked
package dev.pando.entities.testkit.internal;

import org.jspecify.annotations.NullMarked;
