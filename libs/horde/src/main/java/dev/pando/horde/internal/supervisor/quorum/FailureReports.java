package dev.pando.horde.internal.supervisor.quorum;

import dev.pando.core.NodeName;
import dev.pando.horde.Quorum;
import dev.pando.horde.internal.supervisor.protocol.Owner;
import dev.pando.horde.internal.supervisor.protocol.SupervisorProtocol.ReportFailures.Report;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;

/// Tracks which owners of children are unreachable, from this node's view and the reports of other nodes. A pure
/// state machine: the caller passes in the time and the reports.
///
/// A node *releases* an owner, and so agrees to a failover, once it has not reached that owner for the quorum's
/// margin (10 seconds by default). A failover needs releases from a majority of the voters. If the owner still
/// sees a majority itself, the two majorities share a voter, and that voter has not released it. So a broken link
/// between two nodes that both see the others causes no failover.
final class FailureReports {

    private final Quorum quorum;
    private final NodeName self;
    private final Function<NodeName, Duration> margins;
    private final Map<Owner, Long> sinceNanos = new LinkedHashMap<>();
    private final Map<NodeName, Report> byNode = new TreeMap<>();

    /// With the quorum's own margin for all owners.
    FailureReports(Quorum quorum, NodeName self) {
        this(quorum, self, _ -> quorum.margin());
    }

    /// @param margins how long each node must be unreachable before this one releases it
    FailureReports(Quorum quorum, NodeName self, Function<NodeName, Duration> margins) {
        this.margins = margins;
        this.quorum = quorum;
        this.self = self;
    }

    /// Replaces the last report of another node.
    void put(NodeName node, Report report) {
        byNode.put(node, report);
    }

    /// Discards the report of a lost node.
    void remove(NodeName node) {
        byNode.remove(node);
    }

    /// Checks which owners are missing.
    ///
    /// @param orphaned the last owners of children that no living node owns
    /// @return the report to send to the other nodes
    Report evaluate(long nowNanos, Set<Owner> orphaned, Predicate<Owner> isThere) {
        Set<Owner> own = new LinkedHashSet<>(orphaned);
        own.removeIf(isThere);
        Set<Owner> all = new LinkedHashSet<>(own);
        for (Report report : byNode.values()) {
            report.missing().stream().filter(isThere.negate()).forEach(all::add);
        }
        sinceNanos.keySet().retainAll(all);
        all.forEach(owner -> sinceNanos.putIfAbsent(owner, nowNanos));
        return new Report(List.copyOf(own), released(nowNanos));
    }

    private List<Owner> released(long nowNanos) {
        List<Owner> released = new ArrayList<>();
        sinceNanos.forEach((owner, since) -> {
            if (nowNanos - since >= margins.apply(owner.node()).toNanos()) {
                released.add(owner);
            }
        });
        return released;
    }

    /// Whether a majority of the voters has released an owner, as far as is known here.
    boolean isReleased(Owner owner, long nowNanos) {
        return quorum.isMetBy(releasedBy(owner, nowNanos));
    }

    /// Whether a node that was connected to this one only briefly cannot have had a quorum: each majority
    /// includes a voter that reports the same.
    boolean neverHadQuorum(Owner brief) {
        Set<NodeName> by = new LinkedHashSet<>(List.of(self));
        byNode.forEach((node, report) -> {
            if (report.brief().contains(brief)) {
                by.add(node);
            }
        });
        return quorum.isMetBy(by);
    }

    /// The nodes that have released an owner.
    Set<NodeName> releasedBy(Owner owner, long nowNanos) {
        Set<NodeName> by = new LinkedHashSet<>();
        if (released(nowNanos).contains(owner)) {
            by.add(self);
        }
        byNode.forEach((node, report) -> {
            if (report.released().contains(owner)) {
                by.add(node);
            }
        });
        return by;
    }
}
