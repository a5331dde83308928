/// The machinery of [dev.pando.horde.DistributedSupervisor]. No API: it may change with each release.
///
/// **Start here:** [Server] is the supervisor's process on one node. It passes each message of
/// [SupervisorProtocol] to [SupervisorState], which has a part for each job.
///
/// Terms: the *server* is that process, and a *peer* is the server on another node. A child's *owner* is the node
/// that runs it, and a *claim* is one period of ownership. A child whose owner is lost is *ownerless*, in the code
/// an orphan. A *take-over* is a failover, and a *hand-over* a planned move. After a partition, the *copies* of a
/// child *conflict*, and all but one *lose*. A *stamp* is a timestamp of the node's hybrid logical clock.
///
/// Records of children:
/// - [Entry], [Claim], [Owner]: the replicated record of a child, and its owner
/// - [Tombstone]: a child has ended, or a node has given it up
/// - [Replica]: one node's copy of all records, and the rules by which copies converge
/// - [RecordStore]: changes records and publishes the changes
/// - [ChildDirectory]: where callers on a node look children up
/// - [Peers], [Sync]: the supervisor's servers on other nodes, and the replication messages
/// - [InitialSync], [PeerUpdates]: send a new peer all records, and apply those of the peers
/// - [Outbox], [BatchWriter], [BatchReader]: send messages in order, and in compact batches
/// - [ReplicationAcks]: holds back answers until a second node has confirmed a decision
/// - [PeerLabels]: chooses the witnesses, the peers that are asked for that confirmation
///
/// The life of a child:
/// - [StartRouter], [PendingStarts], [ForwardedRequests]: route a request for a child to its node
/// - [LocalChildren], [RestartHistory]: start, restart and stop the children of this node
/// - [PausedChildren]: children that crashed too often, and restart after a pause
/// - [Outages]: the children that are down and the states that were lost, for health checks
/// - [LostStates], [LossLedger]: count each lost state once, and replicate the counts
/// - [IdleChildren]: passivates idle children
/// - [Failover]: takes over the children of lost nodes
/// - [Moves], [Move], [Adoptions]: hand children over to other nodes, and take theirs
/// - [MoveQueue], [MoveFlow]: the moves that wait, and how many are under way
/// - [Slices]: divides work on many children
/// - [MoveWaits]: how long a move waits for a busy child
/// - [StateMessages]: sends a state and its kept replies within the largest message
/// - [Rebalancer]: moves children to where placement wants them
/// - [ConflictLosers], [Merges]: end the copy that loses after a partition, and save its state
/// - [FencedChildren]: restarts the durable copy that stays, so that it reads its state again
/// - [ChildNames]: lets a starting child reclaim the names of its earlier process
/// - [StopReasons]: the exit reasons of a child that continues as another process
/// - [JoinGate], [Arrivals]: hold first starts back while this node or another one joins
/// - [SupervisorDrain], [GracefulShutdown]: empty a node before it stops, outside and inside of the server
/// - [Refusal]: sends another node the reason for a refusal
///
/// Placement:
/// - [Placer]: asks the user's placement and hooks
/// - [ConsistentHash], [BoundedLoad], [RandomPlacement], [LabelPlacement], [QuorumPlacement]: what
///   [dev.pando.horde.Placement] offers
/// - [DelayedPlacement]: passes a placement the time for which nodes have been missing
///
/// Builds:
/// - [WorkerBuild], [Builds]: the types of each node's workers, and their comparisons
/// - [Specs]: which spec this node runs, and which nodes can run one
/// - [DeployCheck], [Readiness]: halt a new node whose build would lose running workers
/// - [FailedRestores]: finds the kinds of workers that this build cannot restore
///
/// Scopes:
/// - [OtherScopes]: the servers that are no peers, and whether this one may start children beside them
/// - [Gateways]: where callers on a node find a server in another scope
///
/// Quorum:
/// - [Guard], [QuorumGuard]: whether this node may run children, and take others over
/// - [QuorumDetector], [FailureReports]: which voters this node sees, and which owners the voters cannot reach
/// - [QuorumChanges]: suspends and resumes the children of this node
/// - [SuspendedStates]: keeps the states of children while there is no quorum
/// - [PendingTakeOvers]: take-overs that wait for a majority of the voters
@NullMarked
package dev.pando.horde.internal.supervisor;

import org.jspecify.annotations.NullMarked;
