/// `pando chaos global`: the names of a `GlobalRegistry`, and a sink that checks their tokens. Start with
/// [ChaosGrantsRun].
///
/// - On the nodes: [ChaosGrants] registers, reads and frees names.
/// - The faults: [ChaosGrantsPlan] draws them, and [ChaosGrantsFaults] carries them out.
/// - The checks: [ChaosOperationLog] has all operations and writes, [ChaosGrantsChecks] compares them with
///   [ChaosGrantsModel], and [ChaosFence] is the sink.
/// - The report: [ChaosGrantsReport] and [ChaosGrantsText].
@NullMarked
package dev.pando.proof.chaos.grants;

import org.jspecify.annotations.NullMarked;
