/// `pando chaos`: runs real nodes, and injects faults that a seed determines.
///
/// Start with `testbed`, which has the runner, the report, the network and the faults. Each other package is one
/// scenario, with its checks and the workload that [NodeProgram] runs on its nodes:
///
/// - `network` for `pando chaos network`
/// - `names` for `pando chaos registry`
/// - `children` for `pando chaos horde`
/// - `grants` for `pando chaos global`
/// - `scale` for `pando chaos scale`
/// - `donations` for `pando chaos donations`, whose nodes run `pando serve`
/// - `durable` for `pando chaos durable`, which needs no network namespaces
/// - `entities` for `pando chaos entities`
@NullMarked
package dev.pando.proof.chaos;

import org.jspecify.annotations.NullMarked;
