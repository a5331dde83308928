package dev.pando.horde.internal.supervisor.directory;

import dev.pando.cluster.Cluster;
import dev.pando.core.ExitException;
import dev.pando.core.ExitReason;
import dev.pando.core.Pid;
import dev.pando.horde.Scope;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicInteger;

/// The servers in other scopes through which callers on this node reach children there. Only the server updates
/// it; any thread may read it.
public final class Gateways {

    /// How long after the server's start a scope that it has never seen may still be joining.
    private static final Duration JOIN_TIMEOUT = Duration.ofSeconds(5);

    private final Cluster cluster;
    private final String supervisor;
    private final Optional<Scope> scope;
    /// All values of the label that this node has seen, or has learned from other servers.
    private final Set<String> known = new ConcurrentSkipListSet<>();

    private final AtomicInteger turn = new AtomicInteger();
    private volatile Map<String, List<Pid>> byValue = Map.of();
    private volatile OptionalLong startedNanos = OptionalLong.empty();

    /// @param scope that of this node
    public Gateways(Cluster cluster, String supervisor, Optional<Scope> scope) {
        this.cluster = cluster;
        this.supervisor = supervisor;
        this.scope = scope;
        scope.ifPresent(own -> known.add(own.value()));
    }

    public Optional<Scope> scope() {
        return scope;
    }

    public void reset() {
        byValue = Map.of();
        startedNanos = OptionalLong.of(now());
    }

    public void update(Map<Pid, Scope> servers) {
        Map<String, List<Pid>> updated = new HashMap<>();
        servers.forEach((server, theirs) ->
                updated.computeIfAbsent(theirs.value(), _ -> new ArrayList<>()).add(server));
        known.addAll(updated.keySet());
        byValue = updated;
    }

    public List<Scope> knownScopes() {
        return known.stream().map(value -> new Scope(label(), value)).toList();
    }

    /// Adds to the known scopes.
    ///
    /// @param scopes have the label of this node's scope
    public void learn(List<Scope> scopes) {
        scopes.forEach(theirs -> known.add(theirs.value()));
    }

    /// A server in another scope. Successive calls take turns, so a retry avoids a node that has failed unnoticed.
    ///
    /// @throws ExitException with `NoProcess` if none is reachable, or as [#requireKnown]
    public Pid next(String value) {
        List<Pid> servers = byValue.getOrDefault(value, List.of());
        if (servers.isEmpty()) {
            requireKnown(value);
            throw new ExitException(new ExitReason.NoProcess(
                    "supervisor '" + supervisor + "' on a reachable node with " + label() + "=" + value));
        }
        return servers.get(Math.floorMod(turn.getAndIncrement(), servers.size()));
    }

    /// Rejects a value that is probably a mistake, so that its caller does not retry until the timeout.
    ///
    /// @throws ExitException with `NotAccepted` if the value is unknown
    public void requireKnown(String value) {
        if (known.contains(value) || mayBeJoining()) {
            return;
        }
        cluster.peers().stream()
                .map(peer -> peer.labels().get(label()))
                .filter(Objects::nonNull)
                .forEach(known::add);
        if (!known.contains(value)) {
            throw new ExitException(new ExitReason.NotAccepted(
                    "supervisor '" + supervisor + "'",
                    "the unknown " + label() + " '" + value + "'; " + cluster.node() + " has only seen " + known));
        }
    }

    /// Whether there is a session with the node of a process.
    public boolean reaches(Pid pid) {
        return cluster.labels(pid.node()).isPresent();
    }

    private boolean mayBeJoining() {
        return startedNanos.stream().allMatch(started -> now() - started < JOIN_TIMEOUT.toNanos());
    }

    private String label() {
        return scope.orElseThrow().label();
    }

    private long now() {
        return cluster.node().host().clock().nanos();
    }
}
