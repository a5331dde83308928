/// `pando bench cluster`: two nodes. [ClusterMeter] measures a [ClusterSubject], Pando's or Pekko's, from one of
/// them.
///
/// - [PandoPairNode] is one of Pando's two nodes.
/// - [PandoMessageCounter] and [PandoGroupWatcher] are the processes of the other node.
@NullMarked
package dev.pando.bench.cluster;

import org.jspecify.annotations.NullMarked;
