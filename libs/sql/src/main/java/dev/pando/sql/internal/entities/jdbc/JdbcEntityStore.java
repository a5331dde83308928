package dev.pando.sql.internal.entities.jdbc;

import dev.pando.core.StateStoreException;
import dev.pando.core.TimerStore.Position;
import dev.pando.sql.internal.entities.Checkpoint;
import dev.pando.sql.internal.entities.Deployment;
import dev.pando.sql.internal.entities.EntitySnapshot;
import dev.pando.sql.internal.entities.EntityStore;
import dev.pando.sql.internal.entities.Item;
import dev.pando.sql.internal.entities.JobSurvey;
import dev.pando.sql.internal.entities.Key;
import dev.pando.sql.internal.entities.Member;
import dev.pando.sql.internal.entities.Operation;
import dev.pando.sql.internal.entities.Packet;
import dev.pando.sql.internal.entities.Result;
import dev.pando.sql.internal.entities.StoredItem;
import dev.pando.sql.internal.jdbc.ApplicationSql;
import dev.pando.sql.internal.jdbc.ConnectionBudget;
import dev.pando.sql.internal.jdbc.Database;
import dev.pando.sql.internal.jdbc.Database.Mode;
import dev.pando.sql.internal.jdbc.ImmediateTransactions;
import dev.pando.sql.internal.jdbc.Product;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.SortedSet;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;

/// The store of entities in a SQL database.
public final class JdbcEntityStore implements EntityStore {

    /// For each table. It keeps a purge from delaying the commits of SQLite for long.
    private static final int PURGE_ROWS_MAX = 1000;

    /// Under 2 seconds. It is odd, so that it does not always fall into the pause between two retries of a write.
    private static final int RENEWALS_PER_STALL_CHECK = 7;

    private static final Duration CALLER_TIMEOUT = Duration.ofSeconds(15);

    @FunctionalInterface
    private interface Work<T> {
        T run(Statements sql) throws SQLException;
    }

    private final Database database;
    private final Product product;
    private final String clusterName;
    private final String place;
    private final AtomicLong renewals = new AtomicLong();
    private final Semaphore callers = new Semaphore(ConnectionBudget.QUERIES_MAX, true);

    /// The cluster gets another number if its tables are emptied.
    private volatile int cluster;

    /// @param database has the tables. The store closes it
    public JdbcEntityStore(Database database, Product product, String clusterName) {
        this.database = database;
        this.product = product;
        this.clusterName = clusterName;
        this.place = database.locate(ItemTable.NAME);
        this.cluster = register();
    }

    /// Returns the cluster's number. Only the first node writes.
    private int register() {
        return run(Mode.READ, sql -> ClusterTable.find(sql, clusterName))
                .orElseGet(() -> run(Mode.WRITE, sql -> ClusterTable.register(sql, clusterName)));
    }

    @Override
    public int shards(int proposed) {
        requirePositive("the number of shards", proposed);
        return run(Mode.READ, sql -> new ClusterTable(sql, cluster).shardCount())
                .orElseGet(() -> run(Mode.WRITE, sql -> new ClusterTable(sql, cluster).createShards(proposed)));
    }

    @Override
    public long join(Holder holder, int shards, Checkpoint synced, long newEpoch) {
        cluster = register();
        Checkpoint stored = run(Mode.READ, sql -> new ClusterTable(sql, cluster).checkpoint(holder));
        if (!stored.needsNewEpoch(synced)) {
            return stored.epoch();
        }
        return run(Mode.WRITE, sql -> {
            var clusters = new ClusterTable(sql, cluster);
            var _ = clusters.createShards(shards);
            if (clusters.checkpoint(holder).needsNewEpoch(synced)) {
                clusters.setEpoch(newEpoch);
            }
            return clusters.checkpoint(holder).epoch();
        });
    }

    @Override
    public List<Result> execute(Holder holder, Instant now, List<Operation> operations) {
        if (operations.isEmpty()) {
            return List.of();
        }
        Optional<Operation.Writes> writes = Operation.Writes.among(operations);
        if (writes.isPresent()) {
            return executeAfter(
                    new WriteStatements(writes.get(), operations, product), holder, Columns.micros(now), operations);
        }
        if (product == Product.POSTGRES) {
            var batch = new PostgresBatch(cluster, holder, Columns.micros(now), operations);
            return database.run(Mode.SELF_CONTAINED, connection -> batch.run(connection, database.begin()));
        }
        Mode mode = operations.stream().anyMatch(Operation::writes)
                ? Mode.WRITE
                : operations.stream().anyMatch(Operation::isCounted) ? Mode.UNSYNCED_WRITE : Mode.READ;
        return run(mode, sql -> new SerialBatch(sql, cluster, Columns.micros(now)).run(holder, operations));
    }

    private List<Result> executeAfter(WriteStatements writes, Holder holder, long now, List<Operation> operations) {
        try {
            return writes.runBefore(database, connection -> {
                if (product == Product.POSTGRES) {
                    return new PostgresBatch(cluster, holder, now, operations).run(connection, database.begin());
                }
                List<Result> results = runOn(
                        connection, Mode.WRITE, sql -> new SerialBatch(sql, cluster, now).run(holder, operations));
                Optional<Result> refusal = results.stream()
                        .filter(result -> !(result instanceof Result.Done))
                        .findFirst();
                if (refusal.isEmpty()) {
                    return results;
                }
                connection.rollback();
                return Collections.nCopies(operations.size(), refusal.get());
            });
        } catch (ApplicationSql.Failure failure) {
            return Collections.nCopies(operations.size(), writes.resultOf(failure));
        }
    }

    @Override
    public Renewal renew(Holder holder, Duration lease) {
        if (product == Product.POSTGRES) {
            var renewal = new PostgresRenewal(
                    cluster, holder, lease, renewals.incrementAndGet() % RENEWALS_PER_STALL_CHECK == 0);
            return database.run(Mode.SELF_CONTAINED_RENEWAL, connection -> renewal.run(connection, database.begin()));
        }
        return run(Mode.UNSYNCED_WRITE, sql -> {
            var shards = new ShardTable(sql, cluster);
            shards.renew(holder, lease);
            return new Renewal(
                    shards.heldBy(holder),
                    new ClusterTable(sql, cluster).checkpoint(holder),
                    Columns.instant(sql.clock()),
                    new MemberTable(sql, cluster).leases(),
                    new PacketTable(sql, cluster).hasPackets(holder));
        });
    }

    @Override
    public void announce(Holder holder, Member.Profile profile) {
        var _ = run(Mode.UNSYNCED_WRITE, sql -> {
            new MemberTable(sql, cluster).announce(holder, profile);
            return true;
        });
    }

    @Override
    public List<Member> members() {
        return run(Mode.READ, sql -> new MemberTable(sql, cluster).members());
    }

    @Override
    public List<Deployment> deployments(int after) {
        return run(Mode.READ, sql -> new BuildTable(sql, cluster).after(after));
    }

    @Override
    public boolean append(Deployment next) {
        return run(Mode.WRITE, sql -> new BuildTable(sql, cluster).append(next));
    }

    @Override
    public List<StoredItem> items(long after, int max) {
        return runForCaller(Mode.READ, sql -> new ItemPayloads(sql, cluster).page(after, max));
    }

    @Override
    public long lastItem() {
        return run(Mode.READ, sql -> new ItemPayloads(sql, cluster).last());
    }

    @Override
    public int rewrite(List<StoredItem.Rewrite> rewrites) {
        return runForCaller(Mode.WRITE, sql -> new ItemPayloads(sql, cluster).rewrite(rewrites));
    }

    @Override
    public List<Packet> exchange(Holder holder, List<Packet> sent) {
        if (product == Product.POSTGRES) {
            var exchange = new PostgresExchange(cluster, holder, sent);
            return database.run(Mode.SELF_CONTAINED, connection -> exchange.run(connection, database.begin()));
        }
        return run(Mode.UNSYNCED_WRITE, sql -> new PacketTable(sql, cluster).exchange(holder, sent));
    }

    @Override
    public boolean purgePackets() {
        return run(Mode.WRITE, sql -> new PacketTable(sql, cluster).purge(PURGE_ROWS_MAX));
    }

    @Override
    public void leave(Holder holder) {
        var _ = run(Mode.UNSYNCED_WRITE, sql -> {
            new ShardTable(sql, cluster).leave(holder);
            return true;
        });
    }

    @Override
    public DuePage due(Holder holder, Instant now, Optional<Position> after, int max) {
        requirePositive("the size of a page", max);
        DueScan.Found found =
                run(Mode.READ, sql -> new DueScan(sql, cluster).page(holder, Columns.micros(now), after, max));
        if (!found.blocked().isEmpty()) {
            var _ = run(Mode.UNSYNCED_WRITE, sql -> {
                new ItemTable(sql, cluster).park(found.blocked());
                return true;
            });
        }
        return found.page();
    }

    @Override
    public JobSurvey jobs(Instant now, int sizeMax) {
        return run(Mode.READ, sql -> new JobTable(sql, cluster).survey(Columns.micros(now), sizeMax));
    }

    @Override
    public List<String> ids(String kind, Optional<String> after, int max) {
        requirePositive("the size of a page", max);
        return runForCaller(Mode.READ, sql -> new EntityTable(sql, cluster).ids(kind, after, max));
    }

    @Override
    public SequencedMap<String, byte[]> states(String kind, Optional<String> after, int max) {
        requirePositive("the size of a page", max);
        return runForCaller(Mode.READ, sql -> new EntityTable(sql, cluster).states(kind, after, max));
    }

    @Override
    public Sender sender(Connection connection, String name) throws SQLException {
        String table = database.qualifier(connection, ItemTable.NAME) + ItemTable.NAME;
        return (receiver, payload, trace, now) -> {
            int number = cluster;
            try (var sql = new Statements(connection, product)) {
                new ItemTable(sql, number)
                        .insert(
                                table,
                                NewItem.of(
                                        number,
                                        receiver,
                                        Item.Type.MESSAGE,
                                        name,
                                        Columns.micros(now),
                                        payload,
                                        trace));
            }
        };
    }

    @Override
    public boolean isLockedByCurrentThread() {
        return product == Product.SQLITE && ImmediateTransactions.isLockedByCurrentThread(place);
    }

    @Override
    public SortedSet<String> kinds() {
        return run(Mode.READ, sql -> {
            SortedSet<String> kinds = new EntityTable(sql, cluster).kinds();
            kinds.addAll(new ItemQueries(sql, cluster).kinds());
            return kinds;
        });
    }

    @Override
    public EntitySnapshot snapshot(Key entity, EntitySnapshot.Limits limits) {
        return runForCaller(Mode.READ, sql -> new SnapshotQuery(sql, cluster, entity, limits).read());
    }

    @Override
    public List<String> answerKeys(Key entity, String first, int max) {
        return runForCaller(Mode.READ, sql -> new EntityTable(sql, cluster).answerKeys(entity, first, max));
    }

    @Override
    public List<Dead> latestDeadLetters(int max, int payloadBytes) {
        return runForCaller(Mode.READ, sql -> new ItemQueries(sql, cluster).latestDeadLetters(max, payloadBytes));
    }

    @Override
    public List<Dead> deadLetters(long after, int max, int payloadBytes) {
        requirePositive("the size of a page", max);
        return runForCaller(Mode.READ, sql -> new ItemQueries(sql, cluster).deadLetters(after, max, payloadBytes));
    }

    @Override
    public int retryDeadLetters(List<Long> numbers) {
        return runForCaller(Mode.WRITE, sql -> new ItemTable(sql, cluster).retryDeadLetters(numbers));
    }

    @Override
    public boolean discardDeadLetter(long number) {
        return runForCaller(Mode.WRITE, sql -> new ItemTable(sql, cluster).discardDeadLetter(number));
    }

    @Override
    public boolean purge(Instant now, Instant rowsBefore) {
        return run(Mode.WRITE, sql -> {
            var entities = new EntityTable(sql, cluster);
            long nodeAhead = Math.max(Columns.micros(now) - sql.clock(), 0);
            long agreed = Columns.micros(now) - nodeAhead;
            boolean moreAnswers = entities.purgeAnswers(agreed, PURGE_ROWS_MAX);
            boolean moreRows = entities.purgeRows(Columns.micros(rowsBefore) - nodeAhead, PURGE_ROWS_MAX);
            boolean moreLeases = new ShardTable(sql, cluster).purgeLeases(agreed, PURGE_ROWS_MAX);
            boolean moreCounters = new ClusterTable(sql, cluster).purgeCounters(PURGE_ROWS_MAX);
            return moreAnswers || moreRows || moreLeases || moreCounters;
        });
    }

    @Override
    public boolean sweepHeaders(Duration pause, UnaryOperator<byte[]> change) {
        return run(Mode.READ, sql -> new HeaderSweep(sql, cluster).read(pause))
                .filter(page -> run(Mode.WRITE, sql -> new HeaderSweep(sql, cluster).write(page, change)))
                .isPresent();
    }

    @Override
    public Backlog backlog(Instant now, long deadLettersMax, Set<String> retired) {
        return run(Mode.READ, sql -> {
            var items = new ItemQueries(sql, cluster);
            return new Backlog(
                    items.oldest(Columns.micros(now), retired),
                    items.countDeadLetters(deadLettersMax),
                    new ShardTable(sql, cluster).countByNode(),
                    product == Product.POSTGRES ? new OldSnapshots(sql).oldest() : Optional.empty());
        });
    }

    /// Any number of the application's threads may call these methods, and must not take all connections.
    private <T> T runForCaller(Mode mode, Work<T> work) {
        try {
            if (!callers.tryAcquire(CALLER_TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
                throw new StateStoreException(
                        "no connection was free within " + CALLER_TIMEOUT.toSeconds() + " s", true, null);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StateStoreException("interrupted while waiting for a connection", true, e);
        }
        try {
            return run(mode, work);
        } finally {
            callers.release();
        }
    }

    private <T> T run(Mode mode, Work<T> work) {
        return database.run(mode, connection -> runOn(connection, mode, work));
    }

    private <T> T runOn(Connection connection, Mode mode, Work<T> work) throws SQLException {
        try (var sql = new Statements(connection, product)) {
            if (product == Product.H2 && mode != Mode.READ) {
                // One writer at a time, as in SQLite.
                var _ = sql.exists("select 1 from pando_entity_cluster where cluster = ? for update", cluster);
            }
            return work.run(sql);
        }
    }

    private static void requirePositive(String what, int value) {
        if (value <= 0) {
            throw new IllegalArgumentException(what + " must be positive, but is " + value);
        }
    }

    @Override
    public void close() {
        database.close();
    }
}
