/// `pando chaos horde`: the children of a `DistributedSupervisor`. Start with [HordeScenario].
///
/// - On the nodes: [ChildrenWorkload] starts, calls and ends children. Each is a [Worker], and [ChildLog]
///   records its start and end.
/// - Beside a fault, [ChildRequests] has children started and ended; [Expectation] is what has to come
///   of it.
/// - [ChildrenChecks] and [NoticeChecks] look at the outcome; [ChildrenReport] and
///   [ChildrenText] are the report.
@NullMarked
package dev.pando.proof.chaos.children;

import org.jspecify.annotations.NullMarked;
