/// Runs MicroRaft for a voter. No API, and nothing here knows what the voters agree on.
///
/// Start here: [RaftMember] is one node's member of a Raft group.
///
/// - [RaftExecutor] and [ElectionBackOff]: MicroRaft's thread, time and randomness
/// - [RaftFrame], [RaftVoter] and [RaftModels]: its messages and members as serializable records
/// - [RaftJournal], [JournalRecord] and [FileDisk]: the log of a voter on its disk
/// - [Encoded] and [Batches]: bytes that only their readers understand, and lists that fit into messages
@NullMarked
package dev.pando.global.internal.raft;

import org.jspecify.annotations.NullMarked;
