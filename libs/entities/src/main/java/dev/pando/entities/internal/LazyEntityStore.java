package dev.pando.entities.internal;

import dev.pando.core.TimerStore.Position;
import dev.pando.sql.internal.entities.Checkpoint;
import dev.pando.sql.internal.entities.Deployment;
import dev.pando.sql.internal.entities.EntitySnapshot;
import dev.pando.sql.internal.entities.EntityStore;
import dev.pando.sql.internal.entities.JobSurvey;
import dev.pando.sql.internal.entities.Key;
import dev.pando.sql.internal.entities.Member;
import dev.pando.sql.internal.entities.Operation;
import dev.pando.sql.internal.entities.Packet;
import dev.pando.sql.internal.entities.Result;
import dev.pando.sql.internal.entities.StoredItem;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.SortedSet;
import java.util.function.UnaryOperator;

/// The store of a database that was unavailable when the node started.
record LazyEntityStore(Lazy<EntityStore> store) implements EntityStore {

    @Override
    public int shards(int proposed) {
        return store.get().shards(proposed);
    }

    @Override
    public List<Result> execute(Holder holder, Instant now, List<Operation> operations) {
        return store.get().execute(holder, now, operations);
    }

    @Override
    public long join(Holder holder, int shards, Checkpoint synced, long newEpoch) {
        return store.get().join(holder, shards, synced, newEpoch);
    }

    @Override
    public Renewal renew(Holder holder, Duration lease) {
        return store.get().renew(holder, lease);
    }

    @Override
    public DuePage due(Holder holder, Instant now, Optional<Position> after, int max) {
        return store.get().due(holder, now, after, max);
    }

    @Override
    public JobSurvey jobs(Instant now, int sizeMax) {
        return store.get().jobs(now, sizeMax);
    }

    @Override
    public List<String> ids(String kind, Optional<String> after, int max) {
        return store.get().ids(kind, after, max);
    }

    @Override
    public SequencedMap<String, byte[]> states(String kind, Optional<String> after, int max) {
        return store.get().states(kind, after, max);
    }

    @Override
    public Sender sender(Connection connection, String name) throws SQLException {
        return store.get().sender(connection, name);
    }

    @Override
    public boolean isLockedByCurrentThread() {
        return store.ifOpened().filter(EntityStore::isLockedByCurrentThread).isPresent();
    }

    @Override
    public SortedSet<String> kinds() {
        return store.get().kinds();
    }

    @Override
    public EntitySnapshot snapshot(Key entity, EntitySnapshot.Limits limits) {
        return store.get().snapshot(entity, limits);
    }

    @Override
    public List<String> answerKeys(Key entity, String first, int max) {
        return store.get().answerKeys(entity, first, max);
    }

    @Override
    public List<Dead> latestDeadLetters(int max, int payloadBytes) {
        return store.get().latestDeadLetters(max, payloadBytes);
    }

    @Override
    public List<Dead> deadLetters(long after, int max, int payloadBytes) {
        return store.get().deadLetters(after, max, payloadBytes);
    }

    @Override
    public int retryDeadLetters(List<Long> numbers) {
        return store.get().retryDeadLetters(numbers);
    }

    @Override
    public boolean discardDeadLetter(long number) {
        return store.get().discardDeadLetter(number);
    }

    @Override
    public boolean purge(Instant now, Instant rowsBefore) {
        return store.get().purge(now, rowsBefore);
    }

    @Override
    public boolean sweepHeaders(Duration pause, UnaryOperator<byte[]> change) {
        return store.get().sweepHeaders(pause, change);
    }

    @Override
    public Backlog backlog(Instant now, long deadLettersMax, Set<String> retired) {
        return store.get().backlog(now, deadLettersMax, retired);
    }

    @Override
    public void announce(Holder holder, Member.Profile profile) {
        store.get().announce(holder, profile);
    }

    @Override
    public List<Member> members() {
        return store.get().members();
    }

    @Override
    public List<Deployment> deployments(int after) {
        return store.get().deployments(after);
    }

    @Override
    public boolean append(Deployment next) {
        return store.get().append(next);
    }

    @Override
    public List<StoredItem> items(long after, int max) {
        return store.get().items(after, max);
    }

    @Override
    public long lastItem() {
        return store.get().lastItem();
    }

    @Override
    public int rewrite(List<StoredItem.Rewrite> rewrites) {
        return store.get().rewrite(rewrites);
    }

    @Override
    public List<Packet> exchange(Holder holder, List<Packet> sent) {
        return store.get().exchange(holder, sent);
    }

    @Override
    public boolean purgePackets() {
        return store.get().purgePackets();
    }

    @Override
    public void leave(Holder holder) {
        store.ifOpened().ifPresent(opened -> opened.leave(holder));
    }

    @Override
    public void close() {
        store.ifOpened().ifPresent(EntityStore::close);
    }
}
