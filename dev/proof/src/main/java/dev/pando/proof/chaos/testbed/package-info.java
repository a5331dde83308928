/// What all `pando chaos` commands share. Start with [Testbed], which carries a [Plan] out on a
/// [Network] of namespaces.
///
/// - The plan: [PlannedFault], [Fault], and [InjectedBug] for `--plant`.
/// - The nodes: [Member] is a node as the run sees it, a JVM of its own. They talk in lines of JSON:
///   [NodeSettings], [Request] and [NodeLine], with the `…Snapshot`s.
/// - On the nodes: [Workload], [Sampler], [CallLog], [SkewedClock], [Pauses].
/// - What was seen: [History], [Agreement], [AgreedCycle].
/// - The reports: [NetworkReport], [NetworkText], [TimesText].
/// - The options: [CommonOptions], [Options].
@NullMarked
package dev.pando.proof.chaos.testbed;

import org.jspecify.annotations.NullMarked;
