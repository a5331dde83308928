/// Gives each server of a supervisor the records of all children.
///
/// - [Replica]: one node's copy of all records, and the rules by which copies converge
/// - [RecordStore]: changes records and publishes the changes
/// - [Peers], [InitialSync]: the servers on other nodes, which get all records first and then the changes
/// - [Arrivals]: holds first starts back until a new node has sent its records
/// - [Newcomers]: the servers that are too new to be given children
/// - [OtherScopes]: the servers that are no peers, and whether this one may start children beside them
/// - [Outbox], [Refusal]: send messages in order and in batches, and the reason for a refusal
/// - [ReplicationAcks]: holds back answers until a second node has confirmed a decision
/// - [Renewals]: keeps an earlier end from ending a failover that callers have asked for
/// - [PeerLabels]: chooses the witnesses, the peers that are asked for that confirmation
/// - [LocalState]: the state of a child of this node, and its legal transitions
/// - [LostStates], [Loss]: count and log each lost state once, and replicate the counts
@NullMarked
package dev.pando.horde.internal.supervisor.replication;

import org.jspecify.annotations.NullMarked;
