package dev.pando.horde.internal.supervisor;

import dev.pando.cluster.internal.ClusterAccess;
import dev.pando.core.Down;
import dev.pando.core.Name;
import dev.pando.core.NodeName;
import dev.pando.core.Ref;
import dev.pando.core.Self;
import dev.pando.horde.internal.supervisor.replication.Arrivals;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/// The connected nodes for which a drain waits, because they may be about to run its supervisor. Confined to the
/// server's process.
///
/// As in [Arrivals], a monitor waits for the start of a node's tree, and a second one reports a missing server. Only
/// the drain's deadline limits the wait.
final class StartingNodes {

    private record Watched(NodeName node, boolean hasStarted) {}

    private final Name server;
    private final Arrivals arrivals;
    private final Map<Ref, Watched> monitors = new LinkedHashMap<>();
    private final Set<NodeName> asked = new HashSet<>();

    StartingNodes(Name server, Arrivals arrivals) {
        this.server = server;
        this.arrivals = arrivals;
    }

    /// Watches the nodes that are new to this class, and returns whether any may still become a peer.
    boolean awaitAny() {
        for (NodeName other : arrivals.unmet()) {
            if (asked.add(other)) {
                monitors.put(Self.monitor(ClusterAccess.STARTING.on(other)), new Watched(other, false));
            }
        }
        return !monitors.isEmpty();
    }

    /// Returns whether the monitor was one of this class.
    boolean advance(Down down) {
        Watched watched = monitors.remove(down.ref());
        if (watched != null && !watched.hasStarted()) {
            monitors.put(Self.monitor(server.on(watched.node())), new Watched(watched.node(), true));
        }
        return watched != null;
    }

    void forget(NodeName lost) {
        asked.remove(lost);
    }

    /// Ends the wait for a node whose server has sent its records, or belongs to another scope.
    void markMet(NodeName other) {
        asked.add(other);
        monitors.entrySet().removeIf(monitor -> {
            boolean isMet = monitor.getValue().node().equals(other);
            if (isMet) {
                Self.demonitor(monitor.getKey());
            }
            return isMet;
        });
    }
}
