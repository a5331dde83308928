package dev.pando.horde;

/// The numbers of children of a [DistributedSupervisor] by state, as one node knows them.
///
/// @param nodes how many nodes run the supervisor, including this one
/// @param running children that handle messages, on any node
/// @param unsettled children that are starting, or wait for a start
/// @param crashed children that failed too often
/// @param lost children whose node is lost and that no other node has taken over yet
/// @param hasQuorum whether the node sees enough voters, see [Quorum]. Without them it runs no children. Always
///     `true` if no quorum is configured.
public record SupervisorStatus(int nodes, int running, int unsettled, int crashed, int lost, boolean hasQuorum) {}
