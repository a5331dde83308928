/// `pando chaos registry`: the names of a `HordeRegistry`. Start with [RegistryScenario]. On the nodes,
/// [NamesWorkload] makes [Claim]s, and [NamesChecks] compares what the nodes find.
@NullMarked
package dev.pando.proof.chaos.names;

import org.jspecify.annotations.NullMarked;
