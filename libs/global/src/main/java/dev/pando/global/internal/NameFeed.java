package dev.pando.global.internal;

import dev.pando.core.NodeName;
import dev.pando.core.Pid;
import dev.pando.core.Ref;
import dev.pando.core.Self;
import dev.pando.global.internal.RegistryMessage.GroupState;
import dev.pando.global.internal.raft.Batches;
import dev.pando.global.internal.raft.RaftMember;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Sends the clients that follow a voter all names, and then each change.
final class NameFeed {

    private final RaftMember raft;
    private final VoterOutbox outbox;
    private final Map<Pid, Subscriber> subscribers = new LinkedHashMap<>();

    /// The changes that are not published yet.
    private final List<Change> changes = new ArrayList<>();

    private Optional<NodeName> toldLeader = Optional.empty();
    private long toldMembersIndex;

    /// A client. It gets a full copy once this voter has caught up with it.
    private static final class Subscriber {
        final Ref monitor;
        long subscription;
        long stamp;
        boolean told;

        Subscriber(Ref monitor) {
            this.monitor = monitor;
        }
    }

    NameFeed(RaftMember raft, VoterOutbox outbox) {
        this.raft = raft;
        this.outbox = outbox;
    }

    void subscribe(VoterMessage.Subscribe request) {
        Pid client = request.keeper();
        Subscriber subscriber = subscribers.computeIfAbsent(client, _ -> new Subscriber(Self.monitor(client)));
        subscriber.subscription = request.subscription();
        subscriber.stamp = request.stamp();
        subscriber.told = false;
    }

    void down(Ref monitor) {
        subscribers.values().removeIf(subscriber -> subscriber.monitor.equals(monitor));
    }

    /// Ends all subscriptions.
    ///
    /// @return their clients
    List<Pid> close() {
        List<Pid> clients = List.copyOf(subscribers.keySet());
        subscribers.values().forEach(subscriber -> Self.demonitor(subscriber.monitor));
        subscribers.clear();
        changes.clear();
        return clients;
    }

    void add(List<Change> more) {
        changes.addAll(more);
    }

    /// Sends all subscribers a full copy again, because the changes are unknown.
    void startOver() {
        changes.clear();
        subscribers.values().forEach(subscriber -> subscriber.told = false);
    }

    /// Whether names, the leader or the voters have changed since the last [#publish].
    boolean hasUpdates() {
        return !changes.isEmpty() || !toldLeader.equals(raft.leader()) || toldMembersIndex != raft.membersIndex();
    }

    /// Sends the subscribers the changes and the state of the group. This also serves as a heartbeat: a client
    /// switches to another voter after a silence.
    void publish(GrantBook book) {
        toldLeader = raft.leader();
        toldMembersIndex = raft.membersIndex();
        List<Change> fresh = List.copyOf(changes);
        changes.clear();
        List<RegistryMessage.News> update =
                Batches.of(fresh, Change::size).stream().map(this::update).toList();
        subscribers.forEach((client, subscriber) -> {
            if (subscriber.told) {
                update.forEach(part -> outbox.send(client, part));
            } else if (toldLeader.isPresent() && book.stamp() >= subscriber.stamp) {
                subscriber.told = true;
                sendAll(client, subscriber.subscription, book);
            }
        });
    }

    private void sendAll(Pid client, long subscription, GrantBook book) {
        long stamp = book.stamp();
        Batches.of(book.all(), Change::size)
                .forEach(part -> outbox.send(client, new RegistryMessage.Names(subscription, stamp, part, false)));
        outbox.send(client, new RegistryMessage.Names(subscription, stamp, List.of(), true));
        outbox.send(client, update(List.of()));
    }

    private RegistryMessage.News update(List<Change> fresh) {
        GroupState group = new GroupState(raft.voters(), raft.leader(), raft.term(), raft.commitIndex());
        return new RegistryMessage.News(Self.pid(), fresh, group);
    }
}
