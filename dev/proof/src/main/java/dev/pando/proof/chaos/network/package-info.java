/// `pando chaos network`: messages, calls, links, monitors and node events between all nodes. Start with
/// [NetworkScenario].
///
/// - On the nodes: [TalkWorkload] runs a [Sender] and a [LinkWatcher] for each other node, and a [Probe]
///   that they address. [TalkLog] collects what they see.
/// - [NetworkChecks] compares the logs of all nodes.
@NullMarked
package dev.pando.proof.chaos.network;

import org.jspecify.annotations.NullMarked;
