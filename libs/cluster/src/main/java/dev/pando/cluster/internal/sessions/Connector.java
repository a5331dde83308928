package dev.pando.cluster.internal.sessions;

import dev.pando.cluster.Cluster;
import dev.pando.cluster.NodeDown.Reason;
import dev.pando.cluster.internal.ClusterAccess;
import dev.pando.cluster.spi.Engine;
import dev.pando.core.NodeName;
import dev.pando.core.spi.Transport.Peer;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Connects and disconnects nodes on request, and lets the caller wait for the session.
public final class Connector implements ClusterAccess.Connections {

    private static final Logger log = LoggerFactory.getLogger(Cluster.class);
    private static final Duration SEEK_INTERVAL = Duration.ofMillis(200);

    private final NodeName self;
    private final LinkTable links;
    private final CurrentEngine engine;
    private final Object turn;
    private final Waiters waiters;
    private final List<Attempt> attempts = new CopyOnWriteArrayList<>();

    /// A call that connects to an address and waits.
    private static final class Attempt {
        private final InetSocketAddress address;
        /// The node there has this node's name, so there will be no session with it.
        private volatile boolean foundSameName;

        Attempt(InetSocketAddress address) {
            this.address = address;
        }
    }

    /// @param turn the lock under which sessions begin and end
    Connector(NodeName self, LinkTable links, CurrentEngine engine, Object turn, Waiters waiters) {
        this.self = self;
        this.links = links;
        this.engine = engine;
        this.turn = turn;
        this.waiters = waiters;
    }

    public boolean awaitNodes(int others, Duration timeout) {
        return waiters.await(() -> links.sessions().size() >= others, timeout, timeout);
    }

    public void awaitHandshakes(Duration timeout) {
        waiters.await(() -> !hasOpenHandshakes(), timeout, SEEK_INTERVAL);
    }

    @Override
    public boolean hasOpenHandshakes() {
        return links.all().stream().anyMatch(PeerLink::isOffering);
    }

    @Override
    public ClusterAccess.Sighting sighting(InetSocketAddress address) {
        return engine.get().orElse(null) instanceof ClusterAccess.Sightings sightings
                ? sightings.sighting(address)
                : ClusterAccess.Sighting.NO_ANSWER;
    }

    /// Makes the engine seek the node at an address repeatedly, and requests a session with it.
    public Optional<NodeName> connect(InetSocketAddress address, Duration timeout) {
        Attempt attempt = new Attempt(address);
        attempts.add(attempt);
        try {
            boolean ended = waiters.await(
                    () -> {
                        seek(address);
                        return attempt.foundSameName || at(address).isPresent();
                    },
                    timeout,
                    SEEK_INTERVAL);
            if (attempt.foundSameName) {
                log.warn(
                        "{} cannot connect to {}: the node there has the same name. Give each node a name of its own",
                        self,
                        MemberNames.text(address));
                return Optional.empty();
            }
            return ended ? at(address) : Optional.empty();
        } finally {
            attempts.remove(attempt);
        }
    }

    private void seek(InetSocketAddress address) {
        Engine running = engine.running();
        if (listens(running, running.self(), address)) {
            return;
        }
        List<PeerLink> there = links.all().stream()
                .filter(link -> listens(running, link.member(), address))
                .toList();
        if (there.isEmpty()) {
            running.seek(address);
        }
        there.forEach(this::want);
    }

    private Optional<NodeName> at(InetSocketAddress address) {
        Engine running = engine.running();
        if (listens(running, running.self(), address)) {
            return Optional.of(self);
        }
        return links.sessions().stream()
                .filter(up -> listens(running, up.link().member(), address))
                .map(LinkTable.Up::node)
                .findFirst();
    }

    private static boolean listens(Engine running, Engine.Member member, InetSocketAddress address) {
        return running.address(member).equals(Optional.of(address));
    }

    /// Ends the calls that connect to a member which has this node's name.
    void foundSameName(Engine.Member sameName) {
        engine.get().filter(_ -> !attempts.isEmpty()).ifPresent(running -> {
            attempts.stream()
                    .filter(attempt -> listens(running, sameName, attempt.address))
                    .forEach(attempt -> attempt.foundSameName = true);
            waiters.wake();
        });
    }

    public void forget(InetSocketAddress address) {
        engine.get().ifPresent(running -> running.forget(address));
    }

    /// Requests a session with a node that the engine knows.
    public boolean connect(NodeName name, Duration timeout) {
        return name.equals(self)
                || waiters.await(
                        () -> {
                            linksTo(name).forEach(this::want);
                            return isConnected(name);
                        },
                        timeout,
                        SEEK_INTERVAL);
    }

    private void want(PeerLink link) {
        synchronized (turn) {
            link.want();
        }
    }

    /// Ends the session with a node, and begins none until one of the two connects.
    public boolean disconnect(NodeName name) {
        synchronized (turn) {
            boolean connected = isConnected(name);
            linksTo(name).forEach(link -> link.part(Reason.DISCONNECTED));
            return connected;
        }
    }

    private boolean isConnected(NodeName name) {
        return links.session(name.toString()).isPresent();
    }

    private List<PeerLink> linksTo(NodeName name) {
        return links.all().stream()
                .filter(link -> link.identity().map(Peer::node).equals(Optional.of(name.toString())))
                .toList();
    }
}
