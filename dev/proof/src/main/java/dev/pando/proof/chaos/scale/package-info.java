/// `pando chaos scale`: a cluster of many nodes. Start with [ScaleScenario].
///
/// - On the nodes: [EntriesWorkload] holds names and members of groups.
/// - [ClassArchive] has the JVMs of the nodes share their classes.
/// - [Traffic] measures what nodes send and compute; [ScaleReport] and [ScaleText] are the report.
@NullMarked
package dev.pando.proof.chaos.scale;

import org.jspecify.annotations.NullMarked;
