/// The machinery of `HordeRegistry` and `HordeDuplicateRegistry`. No API: it can change with each release.
///
/// Start here: [ReplicatedNames] is what the public types delegate to. It reads the [NameIndex] of its node, and sends
/// changes to the registry's server, whose state is [RegistryState].
///
/// Terms: the *server* is the registry's process on one node. A *registration* binds a key to a process; the code
/// calls it a claim, and stores it as a [Grant]. A *stamp* is a timestamp of the node's hybrid logical clock, and
/// a *digest* is a checksum of a log.
///
/// The classes behind the public types:
/// - [UniqueNames], [DuplicateNames]: the two kinds of [ReplicatedNames]
/// - [AgePolicy], [MergingPolicy]: the built-in conflict policies
///
/// The server, one on each node:
/// - [RegistryState]: answers callers and replicates to the other servers
/// - [RegistryProtocol]: all messages to a server
/// - [ClockSkewMonitor]: warns of clocks that would decide conflicts wrongly
/// - [HolderExited]: the end of a process that held a name
///
/// The replicated data, without processes, messages or time:
/// - [NameTable]: the replicated state of a server, as a state machine
/// - [NameLog]: the names of one node, a ring of [ListNode]s; each [LogEntry] is a [Grant] or a [NameTombstone]
/// - [ReplicationCursor]: how far a peer has this node's log
/// - [LogBatch], [NameChange]: parts of a log on the wire
/// - [MetaTable]: values of the registry as a whole
///
/// The index for lookups:
/// - [NameIndex]: by key, as a [UniqueIndex] or a [DuplicateIndex]
/// - [NameListeners]: notices of names that come and go
@NullMarked
package dev.pando.horde.internal.registry;

import org.jspecify.annotations.NullMarked;
