/// `pando chaos registry`: the names of a `HordeRegistry`. Start with [ChaosNamesRun].
///
/// - On the nodes: [ChaosNames] claims names, each as a [ChaosClaim].
/// - [ChaosNamesChecks] compares what the nodes find; [ChaosNamesReport] and [ChaosNamesText] are the report.
@NullMarked
package dev.pando.proof.chaos.names;

import org.jspecify.annotations.NullMarked;
