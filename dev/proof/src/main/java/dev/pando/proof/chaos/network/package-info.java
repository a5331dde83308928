/// `pando chaos network`: messages, calls, links, monitors and node events between all nodes. Start with
/// [ChaosNetworkRun].
///
/// - On the nodes: [ChaosTalk] runs a [ChaosSender] and a [ChaosWatch] for each other node, and a [ChaosProbe]
///   that they address. [ChaosLog] collects what they see.
/// - [ChaosNetworkChecks] compares the logs of all nodes.
@NullMarked
package dev.pando.proof.chaos.network;

import org.jspecify.annotations.NullMarked;
