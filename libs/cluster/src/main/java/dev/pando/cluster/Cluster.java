package dev.pando.cluster;

import dev.pando.cluster.internal.jgroups.JGroupsEngine;
import dev.pando.cluster.internal.jgroups.JGroupsVersion;
import dev.pando.cluster.internal.sessions.Sessions;
import dev.pando.cluster.spi.Engine;
import dev.pando.cluster.spi.Firewall;
import dev.pando.cluster.spi.Refusal;
import dev.pando.core.Call;
import dev.pando.core.ChildSpec;
import dev.pando.core.ExitException;
import dev.pando.core.ExitReason;
import dev.pando.core.Node;
import dev.pando.core.NodeName;
import dev.pando.core.Pid;
import dev.pando.core.Supervisable;
import dev.pando.core.wire.Feature;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Supplier;

/// Connects a node to others, so that its processes can talk to theirs.
///
/// ```java
/// Node node = Node.start("alpha");
/// Cluster cluster = Cluster.of(node, ClusterConfig.of("shop").listen("127.0.0.1", 7800));
/// node.start(Supervisor.of(Strategy.REST_FOR_ONE, cluster.childSpec()));
/// cluster.connect("127.0.0.1:7801", Duration.ofSeconds(5));
/// IO.println(cluster.nodes());
/// ```
///
/// From then on the methods of [Node] and [dev.pando.core.Self] reach the processes of all nodes in [#nodes].
///
/// Each node decides for itself who is in the cluster, from the engine's membership view and its own sessions.
/// During a partition each side sees its own side. To find nodes without naming them use
/// [dev.pando.cluster.discovery.Topologies].
public final class Cluster implements Supervisable {

    private static final Duration LEAVE_TIMEOUT = Duration.ofSeconds(10);

    private final Node node;
    private final Sessions sessions;
    private final Supplier<Engine> engines;
    private final String name;
    private final Duration failureTimeout;

    private Cluster(
            Node node,
            String name,
            Supplier<Engine> engines,
            SortedMap<String, String> labels,
            Set<Feature> features,
            int messageBytesMax,
            Duration failureTimeout) {
        this.node = node;
        this.sessions = new Sessions(node, labels, features, messageBytesMax, failureTimeout);
        this.failureTimeout = failureTimeout;
        this.engines = engines;
        this.name = name;
        node.addProtocols(Member.PROTOCOLS);
        node.attach(sessions);
    }

    /// A cluster over JGroups. It is joined when its [#childSpec] is started.
    ///
    /// @throws IllegalArgumentException when values of the configuration do not fit each other, see
    ///     [ClusterConfig#checked]
    /// @throws IllegalStateException when the node has a cluster already, unless it could not join that one;
    ///     and when the class path has a version of JGroups that cannot be used
    public static Cluster of(Node node, ClusterConfig config) {
        JGroupsVersion.check();
        ClusterConfig checked = config.checked();
        return new Cluster(
                node,
                config.cluster(),
                () -> new JGroupsEngine(checked.forEngine(), Firewall.open()),
                config.labels(),
                Feature.all(),
                config.messageBytesMax(),
                config.failureTimeout());
    }

    /// A cluster over another engine; each start of the child takes a new one.
    public static Cluster of(Node node, Supplier<Engine> engines) {
        return of(node, engines, Collections.emptySortedMap());
    }

    /// As [#of(Node, Supplier)], with labels that the other nodes see.
    public static Cluster of(Node node, Supplier<Engine> engines, SortedMap<String, String> labels) {
        return of(node, engines, labels, Feature.all());
    }

    /// As [#of(Node, Supplier, SortedMap)], for a node that has only some features, as one of an earlier release does.
    /// For tests of rolling upgrades: it tells the others of no other feature, and uses none itself.
    public static Cluster of(
            Node node, Supplier<Engine> engines, SortedMap<String, String> labels, Set<Feature> features) {
        return new Cluster(
                node, "", engines, labels, features, ClusterConfig.MESSAGE_BYTES_MAX, ClusterConfig.FAILURE_TIMEOUT);
    }

    /// A JGroups engine that hears only whom its firewall admits, for tests of partitions; give it to
    /// [#of(Node, Supplier)]. Whoever makes it may close it at any time, which ends its connections.
    public static Engine engine(ClusterConfig config, Firewall firewall) {
        JGroupsVersion.check();
        return new JGroupsEngine(config.checked().forEngine(), firewall);
    }

    /// Makes a cluster and joins it, outside of any supervision tree.
    ///
    /// @throws dev.pando.core.ExitException when joining fails, for instance because the port is taken
    public static Cluster join(Node node, ClusterConfig config) {
        Cluster cluster = of(node, config);
        node.start(cluster.member(), Member.NAME);
        return cluster;
    }

    /// Joins when it is started, leaves when it is stopped: the first child of an application's tree.
    @Override
    public ChildSpec childSpec() {
        return ChildSpec.of("cluster", member()).shutdown(LEAVE_TIMEOUT).name(Member.NAME);
    }

    public Node node() {
        return node;
    }

    /// The name that all nodes of the cluster share; empty over another engine than JGroups.
    public String name() {
        return name;
    }

    /// How long another node may be silent, see [ClusterConfig#failureTimeout(Duration)]. A cluster that was given an
    /// [Engine] does not know that engine's timeout, and returns the default.
    public Duration failureTimeout() {
        return failureTimeout;
    }

    /// The other nodes that this one has a session with, by name.
    public List<NodeName> nodes() {
        return sessions.nodes();
    }

    // ---- connecting

    /// Connects to the node that listens at an address, and with it to all that are in a cluster with it:
    /// the two become one. Waits until there is a session with it; goes on looking for it afterwards, too,
    /// when there is none.
    ///
    /// @param endpoint `host:port`; `name@host:port` is understood
    /// @return the node there, which may be this one; empty when the time is up, or the thread is
    ///     interrupted. A node with another cookie, another cluster name, this node's own name or without the
    ///     same TLS is not found, and the log says why
    /// @throws IllegalArgumentException when that is no address, or its host is unknown
    /// @throws IllegalStateException when the cluster's child has not been started
    public Optional<NodeName> connect(String endpoint, Duration timeout) {
        InetSocketAddress named = ClusterConfig.parse("connect", endpoint);
        InetSocketAddress address = new InetSocketAddress(named.getHostString(), named.getPort());
        if (address.isUnresolved()) {
            throw new IllegalArgumentException("connect: the host of '" + endpoint + "' is unknown");
        }
        return connect(address, timeout);
    }

    /// As [#connect(String, Duration)].
    ///
    /// @throws IllegalArgumentException when the address is not resolved
    public Optional<NodeName> connect(InetSocketAddress address, Duration timeout) {
        if (address.isUnresolved()) {
            throw new IllegalArgumentException("connect: " + address + " is not resolved");
        }
        return sessions.connector().connect(address, timeout);
    }

    /// Looks no longer for whoever listens at an address that was given to [#connect]. Ends no session. Does nothing
    /// when the cluster's child does not run.
    public void forget(InetSocketAddress address) {
        sessions.connector().forget(address);
    }

    /// Where this node listens; empty over an engine that has no addresses.
    ///
    /// @throws IllegalStateException when the cluster's child has not been started
    public Optional<InetSocketAddress> address() {
        return sessions.address();
    }

    /// Connects to a node that is in the cluster and was disconnected, and waits until there is a session
    /// with it.
    ///
    /// @return `false` when the time is up, or the thread is interrupted
    public boolean connect(NodeName other, Duration timeout) {
        return sessions.connector().connect(other, timeout);
    }

    /// Ends the session with a node; both get a [NodeDown] with `DISCONNECTED`, and links, monitors and
    /// calls between them end with `NoConnection`. Both stay in the cluster, and have no session until one
    /// of them connects to the other, or one is out of the engine's view for a while, as in a partition.
    /// Does not wait.
    ///
    /// @return whether there was a session
    public boolean disconnect(NodeName other) {
        return sessions.connector().disconnect(other);
    }

    /// Whether a node answers in time. A node without a session does not.
    public boolean ping(NodeName other, Duration timeout) {
        try {
            return node.call(Member.NAME.on(other), new Member.Ping(), timeout);
        } catch (ExitException e) {
            return false;
        }
    }

    /// Runs a job on a node, this one or another, in a process of its own, and waits for its result. When
    /// the caller gives up, the job goes on.
    ///
    /// @throws ExitException when there is no result: the reason for which the job failed, `Timeout` or
    ///     `NoConnection` (it may have been done), `NoProcess` when the node is not part of a cluster
    public <R> R call(NodeName on, Job<R> job, Duration timeout) {
        Object answer = node.<Object>call(Member.NAME.on(on), asCall(job), timeout);
        if (answer instanceof Member.Failed(ExitReason reason)) {
            throw new ExitException(reason);
        }
        return result(answer);
    }

    @SuppressWarnings("unchecked")
    private static Call<Object> asCall(Job<?> job) {
        return (Call<Object>) job;
    }

    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // the job's own type says so
    private static <R> R result(Object answer) {
        return (R) answer;
    }

    // ---- who is there

    /// The other nodes with their labels and what has gone through their sessions, by name.
    public List<PeerInfo> peers() {
        return sessions.peers();
    }

    /// The labels of this node.
    public SortedMap<String, String> labels() {
        return sessions.labels();
    }

    /// The labels of a node, this one or one that there is a session with.
    public Optional<SortedMap<String, String>> labels(NodeName of) {
        return sessions.labels(of);
    }

    /// Waits until so many nodes, this one included, are connected.
    ///
    /// @return `false` when the time is up
    public boolean awaitMembers(int count, Duration timeout) {
        return sessions.connector().awaitNodes(count - 1, timeout);
    }

    /// The node that installs new views of the engine, as this node sees it. As a rule it has been there for
    /// longest, but one that has lost its link to another node lets a third one do it. For operators and tests;
    /// nothing in Pando hangs on it.
    public Optional<NodeName> coordinator() {
        return sessions.oldest();
    }

    /// Sends [NodeUp] and [NodeDown] to a process of this node from now on. Ask for [#nodes] afterwards to
    /// know who was there before.
    ///
    /// @throws IllegalArgumentException when the process is of another node
    public void monitorNodes(Pid subscriber) {
        sessions.subscribe(subscriber);
    }

    public void demonitorNodes(Pid subscriber) {
        sessions.unsubscribe(subscriber);
    }

    /// What was refused of what came over the network since the start, by its kind. Each kind is also logged, with its
    /// origin, at most once a second.
    public Map<Refusal, Long> refused() {
        return sessions.refused();
    }

    /// How much of one kind was refused since the start.
    public long refused(Refusal kind) {
        return sessions.refused(kind);
    }

    private Member member() {
        return new Member(sessions, engines);
    }
}
