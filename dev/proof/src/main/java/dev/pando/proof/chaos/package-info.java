/// `pando chaos`: runs real nodes in network namespaces, and disturbs them with faults that are drawn from a seed.
///
/// Start with `testbed`, which has the network, the nodes and the faults. Each command has a package with the
/// program that runs on the nodes ([NodeProgram] starts it), the run that disturbs them, the checks and the report:
///
/// - `network` for `pando chaos network`
/// - `names` for `pando chaos registry`
/// - `children` for `pando chaos horde`
/// - `grants` for `pando chaos global`
/// - `scale` for `pando chaos scale`, which measures a cluster of many nodes
/// - `donations` for `pando chaos donations`, whose nodes are those of `pando serve`
/// - `durable` for `pando chaos durable`, which needs no network namespaces
@NullMarked
package dev.pando.proof.chaos;

import org.jspecify.annotations.NullMarked;
