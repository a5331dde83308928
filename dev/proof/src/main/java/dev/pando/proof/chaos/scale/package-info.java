/// `pando chaos scale`: a cluster of many nodes. Start with [ChaosScaleRun].
///
/// - On the nodes: [ChaosEntries] holds names and members of groups.
/// - [ChaosClassArchive] has the JVMs of the nodes share their classes.
/// - [ChaosTraffic] measures what nodes send and compute; [ChaosScaleReport] and [ChaosScaleText] are the report.
@NullMarked
package dev.pando.proof.chaos.scale;

import org.jspecify.annotations.NullMarked;
