package dev.pando.horde.internal.supervisor;

import dev.pando.core.ChildSpec;
import dev.pando.core.Exported;
import dev.pando.core.HandOver;
import dev.pando.core.Node;
import dev.pando.core.Pid;
import dev.pando.core.Ref;
import dev.pando.core.Self;
import dev.pando.core.internal.ProcessAccess;
import dev.pando.core.wire.Feature;
import dev.pando.core.wire.Payload;
import dev.pando.core.wire.WireException;
import dev.pando.horde.ChildState;
import dev.pando.horde.internal.GroupedLog;
import dev.pando.horde.internal.supervisor.SupervisorProtocol.Merge;
import dev.pando.horde.internal.supervisor.SupervisorProtocol.Merged;
import dev.pando.horde.internal.supervisor.SupervisorProtocol.Receipt;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.slf4j.event.Level;

/// After a conflict between copies of a child, delivers the states of the losing copies to the winning copy, which
/// merges them. Confined to the server's process.
///
/// Delivery is at-least-once. The loser's node holds the state until the winner's node confirms the merge. If that
/// node loses the child first, the state goes to the next owner. To drop duplicates, each state has an id, and the
/// winner's node remembers the ids that its process has merged. This list moves with the child.
final class Merges {

    /// Begins the log line about a state that is lost.
    static final String LOST = "has lost what was done since the partition by its own copy of";

    private static final Duration HELD_MAX = Duration.ofMinutes(10);

    private final Node node;
    private final Replica replica;
    private final Peers peers;
    private final Specs specs;
    private final GroupedLog eventLog;
    private final IdleChildren idle;
    private final Map<Payload, List<Held>> held = new LinkedHashMap<>();
    /// The ids of the states that each local process has merged.
    private final Map<Pid, Set<Ref>> merged = new LinkedHashMap<>();

    private static final class Held {
        /// The record of the losing copy.
        final Entry copy;
        final Ref id;
        final Exported state;
        /// The ids of other states that were merged into this one.
        final List<Ref> contained;
        final long sinceNanos;
        /// The winner's record at the time when the state was last sent.
        Optional<Entry> sentFor = Optional.empty();

        Held(Entry copy, Ref id, Exported state, List<Ref> contained, long sinceNanos) {
            this.copy = copy;
            this.id = id;
            this.state = state;
            this.contained = contained;
            this.sinceNanos = sinceNanos;
        }
    }

    Merges(Node node, Replica replica, Peers peers, Specs specs, IdleChildren idle, GroupedLog eventLog) {
        this.node = node;
        this.replica = replica;
        this.peers = peers;
        this.specs = specs;
        this.idle = idle;
        this.eventLog = eventLog;
    }

    // ---- states that this node must deliver

    /// Holds the state of a losing copy until the winner has merged it.
    ///
    /// @param contained other states that were merged into it
    void hold(Entry copy, Ref id, Exported state, List<Ref> contained) {
        Payload key = copy.key();
        held.computeIfAbsent(key, _ -> new ArrayList<>())
                .add(new Held(copy, id, state, contained, node.host().clock().nanos()));
        settle(key);
    }

    /// Whether a losing copy's state waits to be merged into this child.
    boolean isWaiting(Payload key) {
        return held.containsKey(key);
    }

    /// Whether any losing copy's state waits to be merged, and there is another node that may take it.
    boolean isWaiting() {
        return !held.isEmpty() && peers.count() > 0;
    }

    int count() {
        return held.values().stream().mapToInt(List::size).sum();
    }

    /// Delivers the waiting states to a child, if it is running.
    void settle(Payload key) {
        List<Held> states = held.get(key);
        if (states == null) {
            return;
        }
        Optional<Entry> now = replica.get(key);
        states.removeIf(one -> replica.hasEnded(key, one.copy.claim()));
        now.filter(entry -> entry.state() == ChildState.RUNNING)
                .ifPresent(running -> states.removeIf(one -> pass(one, running)));
        if (states.isEmpty()) {
            held.remove(key);
        }
    }

    /// @return whether the state no longer has to be held
    private boolean pass(Held one, Entry running) {
        Pid pid = running.pid().orElseThrow();
        if (idle.mayEnd(pid)) {
            return false;
        }
        if (node.isHere(pid)) {
            merge(pid, one.id, one.state, one.contained);
            return true;
        }
        Optional<Pid> server = peers.on(pid.node());
        if (server.isEmpty() || one.sentFor.filter(running::equals).isPresent()) {
            return false;
        }
        one.sentFor = Optional.of(running);
        try {
            boolean confirms = node.understands(pid.node(), Feature.MERGE_RECEIPTS);
            Optional<Receipt> receipt =
                    confirms ? Optional.of(new Receipt(one.id, one.contained, Self.pid())) : Optional.empty();
            Self.cast(
                    server.get(),
                    new Merge(running.id(), ProcessAccess.get().readableBy(node, pid.node(), one.state), receipt));
            return !confirms;
        } catch (WireException e) {
            eventLog.add(
                    Level.ERROR,
                    LOST,
                    running.id(),
                    "its state cannot be sent to " + pid.node() + ", where the child goes on without it: "
                            + e.getMessage());
            return true;
        }
    }

    /// Drops a state that another node has merged.
    void confirmed(Merged answer) {
        Payload key = new Payload(answer.id());
        List<Held> states = held.get(key);
        if (states != null && states.removeIf(one -> one.id.equals(answer.state())) && states.isEmpty()) {
            held.remove(key);
        }
    }

    /// Resends the states that were sent to a lost server.
    void lost(Pid server) {
        held.values()
                .forEach(states -> states.forEach(one -> one.sentFor =
                        one.sentFor.filter(entry -> !entry.claim().isOf(server.node(), server.incarnation()))));
    }

    /// Delivers the states that can be delivered, and drops those that have waited too long. Called every second.
    ///
    /// @return children to start again: they were passivated, or crashed too often, before the state of a copy
    ///     arrived
    List<ChildSpec> tick() {
        long now = node.host().clock().nanos();
        for (Map.Entry<Payload, List<Held>> each : List.copyOf(held.entrySet())) {
            Payload key = each.getKey();
            boolean late = each.getValue().removeIf(one -> now - one.sinceNanos > HELD_MAX.toNanos());
            if (late) {
                eventLog.add(
                        Level.ERROR,
                        LOST,
                        key.value(),
                        "no node has run the child for " + HELD_MAX.toMinutes() + " minutes");
            }
            settle(key);
        }
        return held.entrySet().stream()
                .filter(each -> replica.get(each.getKey()).map(Entry::crashed).orElse(true))
                .map(each -> each.getValue().getFirst().copy)
                .filter(copy -> !copy.isTemporary())
                .map(Entry::spec)
                .toList();
    }

    // ---- states that are merged here

    /// Merges a state into a child of this node. If the child does not run here, no confirmation is sent. The
    /// sender will learn where the child runs, and send the state there.
    void receive(Merge merge) {
        Payload key = new Payload(merge.id());
        Optional<Entry> known = replica.get(key);
        if (merge.receipt().isEmpty()) {
            // A sender of release 0.1 does not resend the state, so this node holds it until the child runs.
            known.ifPresent(entry -> hold(entry, node.newRef(), merge.exported(), List.of()));
            return;
        }
        Receipt receipt = merge.receipt().get();
        known.filter(entry -> entry.state() == ChildState.RUNNING)
                .flatMap(Entry::pid)
                .filter(node::isHere)
                .ifPresent(pid -> {
                    ChildSpec spec = known.get().spec();
                    Optional<String> misreading =
                            specs.misreading(Owner.of(receipt.from()), Specs.kindOf(spec), merge.exported(), spec);
                    if (misreading.isPresent()) {
                        eventLog.add(
                                Level.ERROR,
                                "cannot merge the state of another build's copy into",
                                merge.id(),
                                misreading.get());
                    } else if (idle.mayEnd(pid)) {
                        hold(known.get(), receipt.state(), merge.exported(), receipt.contained());
                    } else {
                        merge(pid, receipt.state(), merge.exported(), receipt.contained());
                    }
                    Self.cast(receipt.from(), new Merged(merge.id(), receipt.state()));
                });
    }

    private void merge(Pid pid, Ref id, Exported state, List<Ref> contained) {
        Set<Ref> before = merged.computeIfAbsent(pid, _ -> new LinkedHashSet<>());
        if (before.add(id)) {
            HandOver.merge(node, pid, state);
        }
        before.addAll(contained);
    }

    /// Notes the ids of the states that were merged into a process's initial state.
    void inherited(Pid pid, List<Ref> contained) {
        if (!contained.isEmpty()) {
            merged.put(pid, new LinkedHashSet<>(contained));
        }
    }

    /// The ids of the losing copies' states that a process has merged.
    List<Ref> mergedBy(Pid pid) {
        return List.copyOf(merged.getOrDefault(pid, Set.of()));
    }

    /// Forgets a process that is no longer a child.
    void forget(Pid pid) {
        merged.remove(pid);
    }
}
