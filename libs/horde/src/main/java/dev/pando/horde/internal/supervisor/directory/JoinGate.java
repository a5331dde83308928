package dev.pando.horde.internal.supervisor.directory;

import dev.pando.cluster.Cluster;
import dev.pando.core.internal.lifecycle.Backlogs;
import dev.pando.core.internal.lifecycle.Join;
import dev.pando.core.internal.lifecycle.NodeLifecycle;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Holds back the requests for unknown workers while the node joins, since those may run elsewhere. Thread-safe.
public final class JoinGate {

    private final Cluster cluster;
    private final ChildDirectory directory;
    private final NodeLifecycle lifecycle;

    /// The workers for which a call has stopped waiting. The casts before that call must not wait either.
    private final Set<String> released = ConcurrentHashMap.newKeySet();

    public JoinGate(Cluster cluster, ChildDirectory directory) {
        this.cluster = cluster;
        this.directory = directory;
        this.lifecycle = NodeLifecycle.of(cluster.node());
    }

    /// Shards pass, because the database decides who holds them.
    public boolean isClosed() {
        Join join = lifecycle.join();
        boolean closed = join.isOpen()
                && directory.hasWorkers()
                && (join.isDiscovering()
                        || (!directory.isIntroduced() && !cluster.nodes().isEmpty()));
        if (!closed && !released.isEmpty()) {
            released.clear();
        }
        return closed;
    }

    /// See [Join#awaitForCall].
    public Duration awaitForCall(String id, Duration timeout) {
        if (admits(id)) {
            return timeout;
        }
        Duration left = lifecycle.join().awaitForCall(timeout, () -> admits(id));
        released.add(id);
        return left;
    }

    /// A cast has no timeout, until the node drains.
    public void awaitForCast(String id) {
        lifecycle.join().await(() -> admits(id) || lifecycle.drain().hasBegun());
        var _ = awaitForCall(id, Backlogs.TIMEOUT);
    }

    private boolean admits(String id) {
        return !isClosed() || directory.owner(id).isPresent() || released.contains(id);
    }
}
