/// `pando chaos regions`: a scoped supervisor on three real regions, with delayed links between them.
///
/// - [RegionsScenario]: the phases of a run
/// - [Region], [RegionProgram], [RegionNode]: the three regions, the JVM of one, and one of its nodes with its
///   clients
/// - [Tally]: the durable child
/// - [Observation], [Findings]: what the JVMs print, and the checks on it
/// - [DelaySwitch], [PacketSocket], [MarkerSearch]: the network between the regions, and the search in its frames
@NullMarked
package dev.pando.proof.chaos.regions;

import org.jspecify.annotations.NullMarked;
