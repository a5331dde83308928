/// `pando chaos horde`: the children of a `DistributedSupervisor`. Start with [HordeScenario].
///
/// - On the nodes: [ChildrenWorkload] starts, calls and terminates [Worker]s, and [ChildLog] records their lives.
/// - During a fault, [ChildRequests] starts and terminates children, and derives the [Expectation].
/// - The checks: [ChildrenChecks] and [NoticeChecks].
@NullMarked
package dev.pando.proof.chaos.children;

import org.jspecify.annotations.NullMarked;
