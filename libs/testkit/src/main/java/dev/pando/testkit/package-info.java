/// Tests of nodes and clusters in simulated time. A seed decides everything, so a failed run replays exactly.
///
/// Start with [SimulatedCluster], a JUnit test that runs once for each seed, or with [Simulation], which needs no
/// JUnit.
///
/// - The cluster under test: [TestCluster] and [SimulatedNodes]. [Setup] and [Boot] say what its nodes run,
///   and [Regions] where they run.
/// - Checkers, each of which returns a [Verdict]: [Linearizability] (with [Operation] and [Register]),
///   [SingleOwner], [TokenOrder], [GroupMembership], [CallOutcomes], [Conservation].
/// - Durable states and timers: [SimulatedStateStore]. `SimulatedDatabase` has its latency and faults.
/// - Singletons: [SimulatedLeaseStore].
/// - The record of a run: [Trace], [SimulationFailure].
/// - For tests with real nodes: [FreePorts], [TemporaryFolder].
///
/// Behind it, `Kernel` runs one thread at a time and moves the clock, `Machine` is what a node runs on, and
/// `SimulatedNetwork` carries the frames, with the delays of `RegionLinks`.
/// `RealNodes` runs the same tests over JGroups.
@NullMarked
package dev.pando.testkit;

import org.jspecify.annotations.NullMarked;
