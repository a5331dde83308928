/// What all `pando chaos` commands share. Start with [ChaosTestbed], which carries a [ChaosPlan] out on a
/// [ChaosNetwork] of namespaces.
///
/// - The plan: [ChaosCycle], [ChaosFault], and [ChaosInjectedBug] for `--plant`.
/// - The nodes: [ChaosMember] is a node as the run sees it, a JVM of its own. They talk in lines of JSON:
///   [ChaosSettings], [ChaosRequest] and [ChaosLine], with the `…Snapshot`s.
/// - On the nodes: [ChaosWorkload], [ChaosSampler], [ChaosCalls], [ChaosClock], [ChaosPauses].
/// - What was seen: [ChaosHistory], [ChaosAgreement], [ChaosAgreedCycle].
/// - The reports: [ChaosReport], [ChaosText], [ChaosTimesText].
/// - The options: [ChaosCommonOptions], [ChaosOptions].
@NullMarked
package dev.pando.proof.chaos.testbed;

import org.jspecify.annotations.NullMarked;
