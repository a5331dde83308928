/// The machinery of [dev.pando.cluster.Groups]: a table of members on each node, and the protocol that replicates
/// it.
///
/// Start with [dev.pando.cluster.internal.groups.GroupTable], what one node knows of all groups of a scope.
///
/// - **Members**: `GroupMembers` are those of one group on all nodes, `NodeMembers` those on one node. Both are
///   immutable.
/// - **Replication**: `GroupSynchronizer` sends changes to other nodes and applies theirs, with the messages of
///   `GroupSync`. `GroupProtocol` is all that the server of a scope receives.
/// - **Broadcasts**: `FanOut` sends one copy to each node. Topics use it too.
@NullMarked
package dev.pando.cluster.internal.groups;

import org.jspecify.annotations.NullMarked;
