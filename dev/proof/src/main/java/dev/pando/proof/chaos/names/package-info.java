/// `pando chaos registry`: the names of a `HordeRegistry`. Start with [RegistryScenario].
///
/// - On the nodes: [NamesWorkload] claims names, each as a [Claim].
/// - [NamesChecks] compares what the nodes find; [NamesReport] and [NamesText] are the report.
@NullMarked
package dev.pando.proof.chaos.names;

import org.jspecify.annotations.NullMarked;
