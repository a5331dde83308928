/// `pando chaos scale`: a cluster of many nodes. Start with [ScaleScenario]. On the nodes, [EntriesWorkload] holds
/// names and group memberships. [Traffic] measures what idle nodes send and compute.
@NullMarked
package dev.pando.proof.chaos.scale;

import org.jspecify.annotations.NullMarked;
