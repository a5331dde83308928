/// Finds the nodes of a cluster and connects to them, without a fixed list.
///
/// Start with [dev.pando.cluster.discovery.Topologies], which runs any number of
/// [dev.pando.cluster.discovery.Topology]: a strategy, and what to do with its answers.
///
/// - **Strategies**: `StaticHosts`, `HostsFile`, `LocalPorts`, `DnsPoll`, `KubernetesDns`, `KubernetesDnsSrv`,
///   `Gossip`. For your own implement `DiscoveryStrategy`, which opens a `Discovery` that answers with an
///   `Endpoint` for each node.
/// - **For operators**: `TopologyStatus`, and a `TopologyListener` that is notified of each connection.
/// - **Machinery**: `TopologyServer` is the process of a topology. Its `TopologyState` runs each `Lookup`, and
///   `Targets` decides which endpoints to connect to, without side effects.
/// - **DNS**: `DnsOptions` are shared by the strategies, `DnsLookup` asks the `DnsServers`, `DnsAddresses` and
///   `DnsServices` read the answers.
/// - **A database**: `TableDiscovery` renews a `Registration`, which has the design note, in a `NodeTable`.
///   `TableDirectory` shares it with the engine. The module `pando-sql` has the table and the public API.
/// - **Gossip**: `GossipDiscovery` sends and receives heartbeats by `GossipSocket`, `GossipCodec` encrypts them.
@NullMarked
package dev.pando.cluster.discovery;

import org.jspecify.annotations.NullMarked;
