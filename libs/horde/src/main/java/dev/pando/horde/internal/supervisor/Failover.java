package dev.pando.horde.internal.supervisor;

import dev.pando.core.ChildSpec;
import dev.pando.core.Node;
import dev.pando.core.NodeName;
import dev.pando.core.Pid;
import dev.pando.core.Token;
import dev.pando.core.wire.Payload;
import dev.pando.horde.ChildState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Claims children that no living node owns, and takes them over from lost nodes. Confined to the server's
/// process.
final class Failover {

    /// How late the owner's news of a child can be.
    private static final Duration UPDATE_DELAY_MAX = Duration.ofSeconds(10);

    private final Node node;
    private final RecordStore records;
    private final Replica replica;
    private final Peers peers;
    private final Placer placer;
    private final LocalChildren children;
    /// Both are there if the supervisor has a quorum.
    private final Optional<QuorumGuard> guard;

    private final Optional<PendingTakeOvers> takeOvers;
    /// Orphans that no node is going to claim, and since when.
    private final Map<Payload, Long> unclaimed = new LinkedHashMap<>();

    Failover(
            Node node,
            RecordStore records,
            Replica replica,
            Peers peers,
            Placer placer,
            LocalChildren children,
            Optional<QuorumGuard> guard,
            Optional<PendingTakeOvers> takeOvers) {
        this.node = node;
        this.records = records;
        this.replica = replica;
        this.peers = peers;
        this.placer = placer;
        this.children = children;
        this.guard = guard;
        this.takeOvers = takeOvers;
    }

    /// Claims a child that nobody owns; the caller has to start it.
    ///
    /// @return `false` if this node may not take a lost child over, or closes: it could not start the child
    boolean claim(ChildSpec spec) {
        Payload key = new Payload(spec.id());
        Optional<Entry> lost = records.get(key);
        if (node.isClosed()
                || !mayClaim(lost)
                || (lost.isPresent()
                        && !placer.mayTakeOver(spec.id(), lost.get().claim().owner()))) {
            return false;
        }
        records.claim(spec);
        children.claimed(key, lost.isPresent());
        return true;
    }

    /// Whether this node may run children.
    boolean hasQuorum() {
        return guard.map(QuorumGuard::isMet).orElse(true);
    }

    private boolean mayClaim(Optional<Entry> lost) {
        return guard.map(one -> one.isMet()
                        && lost.filter(entry -> !one.mayTakeOver(entry)).isEmpty())
                .orElse(true);
    }

    /// Starts a child that this node has claimed from a lost one; with a quorum, once a majority of the voters
    /// knows.
    void takeOver(Entry orphan) {
        Payload key = orphan.key();
        Entry claimed = records.get(key).orElseThrow();
        if (takeOvers.isPresent()) {
            takeOvers.get().ask(orphan, records.change(claimed, ChildState.PENDING, Optional.empty()));
            startIfApproved(key);
        } else {
            children.startTakenOver(orphan);
        }
    }

    /// Claims the orphans that placement gives to this node. The others are offered to the nodes
    /// that placement names, since those may never have heard of them.
    void claimOrphans() {
        claim(replica.orphans()).forEach(peers::offer);
    }

    /// Claims those of some orphans that placement gives to this node.
    ///
    /// @return the others, by the servers of the nodes that it names
    Map<Pid, List<Entry>> claim(List<Entry> orphans) {
        Map<Pid, List<Entry>> offers = new LinkedHashMap<>();
        if (!peers.isInformed()) {
            return offers;
        }
        for (Entry orphan : orphans) {
            if (isKept(orphan) || orphan.isTemporary() || !mayClaim(Optional.of(orphan))) {
                continue;
            }
            ChildSpec spec = orphan.spec();
            Optional<NodeName> chosen = placer.place(spec);
            if (chosen.filter(node.name()::equals).isPresent()) {
                if (claim(spec)) {
                    takeOver(orphan);
                }
            } else {
                chosen.flatMap(peers::on)
                        .ifPresent(server -> offers.computeIfAbsent(server, _ -> new ArrayList<>())
                                .add(orphan));
            }
        }
        return offers;
    }

    /// Whether its owner is there and will go on with it. One that sees too few voters need not do
    /// so soon.
    private boolean isKept(Entry orphan) {
        return orphan.isLost() ? peers.hasOwnerOf(orphan) : records.isMine(orphan);
    }

    /// Another node knows a take-over, if it was asked about one.
    ///
    /// @return whether it was
    boolean acked(Token question) {
        Optional<Payload> key = takeOvers.flatMap(one -> one.confirmed(question));
        key.ifPresent(this::startIfApproved);
        return key.isPresent();
    }

    private void startIfApproved(Payload key) {
        PendingTakeOvers open = takeOvers.orElseThrow();
        open.get(key).ifPresent(takeOver -> {
            boolean isClaimed = records.mine(key)
                    .filter(entry -> entry.version() == takeOver.claimed().version())
                    .isPresent();
            if (!isClaimed) {
                open.drop(key);
            } else if (guard.orElseThrow().isApproved(takeOver)) {
                open.drop(key);
                children.startTakenOver(takeOver.orphan());
            }
        });
    }

    /// Looks again after take-overs that wait for voters; to be called every second.
    void askAgain() {
        takeOvers.ifPresent(one -> {
            one.keys().forEach(this::startIfApproved);
            one.askAgain();
        });
    }

    /// Forgets orphans that no node is going to claim: temporary children whose node has been lost for long, since
    /// it may be back with them until then, and children whose owner is there and has not told of them for a while.
    ///
    /// @param temporary how long to wait for the node of a temporary child
    void forgetUnclaimed(Duration temporary) {
        long now = node.host().clock().nanos();
        List<Entry> orphans = replica.orphans().stream()
                .filter(orphan -> orphan.isLost() && (orphan.isTemporary() || peers.hasOwnerOf(orphan)))
                .toList();
        Set<Payload> keys = new LinkedHashSet<>();
        orphans.forEach(orphan -> keys.add(orphan.key()));
        unclaimed.keySet().retainAll(keys);
        for (Entry orphan : orphans) {
            long since = unclaimed.computeIfAbsent(orphan.key(), _ -> now);
            Duration timeout = peers.hasOwnerOf(orphan) ? UPDATE_DELAY_MAX : temporary;
            if (now - since > timeout.toNanos()) {
                records.forget(orphan.key());
            }
        }
    }
}
