package dev.pando.horde.internal.supervisor;

import dev.pando.cluster.Cluster;
import dev.pando.core.Dest;
import dev.pando.core.Down;
import dev.pando.core.Name;
import dev.pando.core.Node;
import dev.pando.core.Pid;
import dev.pando.core.Ref;
import dev.pando.core.Self;
import dev.pando.core.internal.lifecycle.NodeDrain;
import dev.pando.horde.DistributedSupervisor;
import dev.pando.horde.internal.supervisor.directory.ChildDirectory;
import dev.pando.horde.internal.supervisor.protocol.SupervisorProtocol;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A supervisor's part in the drain of its node. All its drains together take at most `SupervisorOptions.drain`.
/// Thread-safe.
public final class SupervisorDrain implements NodeDrain.Part {

    public static final Duration DEFAULT_TIME = Duration.ofSeconds(20);

    private static final Logger log = LoggerFactory.getLogger(DistributedSupervisor.class);

    private final Cluster cluster;
    private final Node node;
    private final Name server;
    private final ChildDirectory directory;
    private final Duration time;

    // Guarded by `this`.
    private Duration timeLeft;
    private long chargedNanos;
    private int waits;

    public SupervisorDrain(Cluster cluster, Name server, ChildDirectory directory, Duration time) {
        this.cluster = cluster;
        this.node = cluster.node();
        this.server = server;
        this.directory = directory;
        this.time = time;
        this.timeLeft = time;
    }

    /// At the end of the JVM, only the drain reports the states that are lost.
    @Override
    public boolean needsDrain(boolean isJvmEnding) {
        return isJvmEnding || !cluster.nodes().isEmpty();
    }

    @Override
    public void drain(Duration limit, boolean isJvmEnding) {
        handOver(limit, false);
    }

    /// Hands over the children that are left when the server stops: all of them if only this supervisor does.
    public void finish() {
        if (!handOver(time, true) && runsProcesses()) {
            log.warn(
                    "{} stops before it has handed over all {} of {}: {} are left. Raise SupervisorOptions.drain,"
                            + " and the grace period of the platform",
                    node,
                    directory.pluralNoun(),
                    this,
                    childrenHere());
        }
    }

    /// @return `false` if the time ran out
    private boolean handOver(Duration limit, boolean isFinal) {
        Optional<Pid> running = node.whereis(server);
        if (time.isZero() || running.isEmpty()) {
            return true;
        }
        Duration allowed = beginWait(limit);
        Ref monitor = Self.monitor(running.get());
        Self.send(running.get(), new GracefulShutdown.NodeDrains(Self.pid(), allowed, isFinal));
        Optional<Object> outcome = Self.receive(
                Object.class,
                message -> message instanceof GracefulShutdown.Drained
                        || (message instanceof Down down && down.ref().equals(monitor)),
                allowed);
        if (outcome.orElse(null) instanceof GracefulShutdown.Drained drained
                && !drained.released().isEmpty()) {
            awaitForwarding(drained);
        }
        endWait();
        return outcome.isPresent();
    }

    /// After a signal the JVM may end next, without stopping the server. Once the peers have answered, they send
    /// nothing more to the former processes. Each of those refuses the call after it has forwarded its mailbox, and
    /// the last call follows the forwarded messages.
    private void awaitForwarding(GracefulShutdown.Drained drained) {
        var catchUp = new SupervisorProtocol.CatchUp();
        Set<Dest> responsive = node.multiCall(drained.peers(), catchUp, GracefulShutdown.CONFIRM_TIMEOUT)
                .replies()
                .keySet();
        GracefulShutdown.awaitForwarding(node, drained.released());
        var _ = node.multiCall(responsive, catchUp, GracefulShutdown.CONFIRM_TIMEOUT);
    }

    /// Returns the time for one more wait. The time runs while any wait does.
    private synchronized Duration beginWait(Duration limit) {
        charge();
        waits++;
        timeLeft = Collections.min(List.of(timeLeft, limit));
        return timeLeft.isNegative() ? Duration.ZERO : timeLeft;
    }

    private synchronized void endWait() {
        charge();
        waits--;
    }

    private void charge() {
        long now = node.host().clock().nanos();
        timeLeft = timeLeft.minusNanos(waits > 0 ? now - chargedNanos : 0);
        chargedNanos = now;
    }

    @Override
    public Optional<Duration> configuredTime() {
        return time.equals(DEFAULT_TIME) ? Optional.empty() : Optional.of(time);
    }

    @Override
    public boolean runsProcesses() {
        return childrenHere() > 0;
    }

    private long childrenHere() {
        return directory.countProcessesOn(node);
    }

    @Override
    public String toString() {
        return "supervisor '" + directory.supervisor() + "'";
    }
}
