package dev.pando.spring.internal.node;

import dev.pando.Pando;
import dev.pando.cluster.discovery.Gossip;
import dev.pando.cluster.discovery.Topologies;
import dev.pando.cluster.discovery.TopologyStatus;
import dev.pando.core.ExitException;
import dev.pando.core.Node;
import dev.pando.core.Supervisable;
import dev.pando.core.internal.Pause;
import dev.pando.horde.DistributedSupervisor;
import dev.pando.horde.internal.SupervisorAccess;
import java.time.Duration;
import java.util.Collection;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Delays the application's start until its node knows the workers of the cluster.
///
/// A readiness probe holds back no message listener, schedule or runner. On a node that is still alone, their calls
/// would start second copies of running workers, whose updates are lost when the nodes meet.
///
/// It does not wait for readiness: an instance without a majority, or with a halted build, must start to report that.
record ClusterJoin(Node node, Collection<Supervisable> beans) {

    private static final Logger log = LoggerFactory.getLogger(Pando.class);

    private static final Duration TIMEOUT = Duration.ofSeconds(15);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    /// [Gossip] answers at once, but lists a peer only after that peer's next heartbeat.
    private static final Duration HEARTBEAT_INTERVAL_MAX = Duration.ofSeconds(5);

    void await() {
        if (beans(Topologies.class).findAny().isEmpty()) {
            return;
        }
        long start = node.host().clock().nanos();
        do {
            Duration waited = Duration.ofNanos(node.host().clock().nanos() - start);
            Optional<String> pending = pending(waited);
            if (pending.isEmpty()) {
                warnIfAlone();
                return;
            }
            if (waited.compareTo(TIMEOUT) >= 0) {
                log.warn(
                        "{} has waited {} s for {}, and starts anyway. Until it has joined its cluster, a supervisor"
                                + " without a quorum may start second copies of workers",
                        node,
                        waited.toSeconds(),
                        pending.get());
                return;
            }
        } while (!node.isClosed() && Pause.sleep(node, POLL_INTERVAL));
    }

    /// The first instance of a cluster cannot be told from one that is partitioned, so both start.
    private void warnIfAlone() {
        boolean isAlone = beans(Topologies.class)
                .allMatch(topologies -> topologies.cluster().nodes().isEmpty());
        if (isAlone
                && beans(DistributedSupervisor.class)
                        .anyMatch(supervisor -> supervisor.quorum().isEmpty())) {
            log.warn(
                    "{} has found no other instance, and starts alone. If others run, calls on this one start second"
                            + " copies of their workers; check the network, cookie, cluster name and TLS",
                    node);
        }
    }

    /// Asks discovery first, because a supervisor waits only for the nodes that are connected.
    private Optional<String> pending(Duration waited) {
        try {
            return beans(Topologies.class)
                    .flatMap(topologies -> topologies.status().stream())
                    .filter(topology -> !hasTriedAll(topology, waited))
                    .map(topology -> "topology '" + topology.topology() + "'")
                    .findFirst()
                    .or(() -> beans(DistributedSupervisor.class)
                            .filter(supervisor -> !SupervisorAccess.knowsAllWorkers(supervisor))
                            .map(supervisor -> "the peers of supervisor '" + supervisor.name() + "'")
                            .findFirst());
        } catch (ExitException e) {
            return Optional.of("its topologies (" + e.reason().describe() + ")");
        }
    }

    private static boolean hasTriedAll(TopologyStatus topology, Duration waited) {
        boolean awaitsHeartbeats =
                topology.strategy().equals(Gossip.of().name()) && waited.compareTo(HEARTBEAT_INTERVAL_MAX) < 0;
        return topology.answered().isPresent()
                && !awaitsHeartbeats
                && topology.targets().stream().allMatch(target -> target.connected() || target.failures() > 0);
    }

    private <T> Stream<T> beans(Class<T> type) {
        return beans.stream().filter(type::isInstance).map(type::cast);
    }
}
