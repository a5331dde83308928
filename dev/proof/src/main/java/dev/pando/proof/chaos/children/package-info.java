/// `pando chaos horde`: the children of a `DistributedSupervisor`. Start with [ChaosChildrenRun].
///
/// - On the nodes: [ChaosChildren] starts, calls and ends children. Each is a [ChaosWorker], and [ChaosChildLog]
///   records its start and end.
/// - Beside a fault, [ChaosChildRequests] has children started and ended; [ChaosExpectation] is what has to come
///   of it.
/// - [ChaosChildrenChecks] and [ChaosNoticeChecks] look at the outcome; [ChaosChildrenReport] and
///   [ChaosChildrenText] are the report.
@NullMarked
package dev.pando.proof.chaos.children;

import org.jspecify.annotations.NullMarked;
