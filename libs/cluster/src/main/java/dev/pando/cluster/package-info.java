/// Connects nodes, so that the processes of one can reach those of the others.
///
/// Start with [dev.pando.cluster.Cluster]: join, connect, see who is there.
///
/// - **Configuration**: `ClusterConfig`, with `Cookie` or `Cookies` as shared secret, and `Tls`.
/// - **Who is there**: `NodeUp` and `NodeDown` are sent to subscribers, `PeerInfo` has the counters of a
///   connection.
/// - **Groups of processes**: `Groups`, and `GroupNotice` for those who monitor a group.
/// - **Work on other nodes**: `Job`.
/// - **To build servers that know each other on all nodes**: `Namesakes` and `Succession`.
///
/// Nodes are found by [dev.pando.cluster.discovery], and [dev.pando.cluster.spi] is what another engine
/// implements. The packages below `internal` are no API: `sessions` between nodes, the engine on `jgroups`, the
/// members of `groups`, and `credentials`.
@NullMarked
package dev.pando.cluster;

import org.jspecify.annotations.NullMarked;
