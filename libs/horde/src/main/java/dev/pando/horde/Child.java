package dev.pando.horde;

import dev.pando.core.NodeName;
import dev.pando.core.Pid;
import java.util.Optional;

/// A child of a [DistributedSupervisor], as one node knows it.
///
/// @param owner the node that runs the child, or that ran it last if the state is [ChildState#LOST_OWNER]
/// @param takeOvers how often another node had to take the child over
public record Child(String id, NodeName owner, ChildState state, Optional<Pid> pid, int takeOvers) {}
