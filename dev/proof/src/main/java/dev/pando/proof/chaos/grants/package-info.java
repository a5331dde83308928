/// `pando chaos global`: the names of a `GlobalRegistry`, and a sink that checks their tokens. Start with
/// [GlobalScenario].
///
/// - On the nodes: [GrantsWorkload] registers, reads and frees names.
/// - The faults: [GrantsPlan] draws them, and [GrantsFaults] carries them out.
/// - The checks: [OperationLog] has all operations and writes, [GrantsChecks] compares them with
///   [GrantsModel], and [FencedSink] is the sink.
/// - The report: [GrantsFigures].
@NullMarked
package dev.pando.proof.chaos.grants;

import org.jspecify.annotations.NullMarked;
