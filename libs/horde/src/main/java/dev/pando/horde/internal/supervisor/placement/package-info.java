/// Chooses the node of a child.
///
/// - [Placer]: finds the candidates, and asks the user's placement and hooks
/// - [ConsistentHash], [BoundedLoad], [RandomPlacement], [LabelPlacement], [QuorumPlacement]: what
///   [dev.pando.horde.Placement] offers
/// - [DelayedPlacement]: passes a placement the time for which nodes have been missing
@NullMarked
package dev.pando.horde.internal.supervisor.placement;

import org.jspecify.annotations.NullMarked;
