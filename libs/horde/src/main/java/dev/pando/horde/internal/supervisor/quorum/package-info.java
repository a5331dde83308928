/// Decides whether this node may run children, and take those of other nodes over.
///
/// - [Guard], [QuorumGuard]: the decisions, without and with a quorum
/// - [QuorumDetector], [FailureReports]: which voters this node sees, and which owners the voters cannot reach
/// - [PendingTakeOvers]: take-overs that wait for a majority of the voters
@NullMarked
package dev.pando.horde.internal.supervisor.quorum;

import org.jspecify.annotations.NullMarked;
