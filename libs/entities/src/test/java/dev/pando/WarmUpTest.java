package dev.pando;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.core.Node;
import dev.pando.core.StateStoreException;
import dev.pando.core.Step;
import dev.pando.entities.internal.base.Settings;
import dev.pando.entities.internal.warmup.WarmUp;
import dev.pando.sql.internal.entities.EntityStore;
import dev.pando.sql.internal.entities.Leaseholder;
import dev.pando.sql.internal.entities.Operation;
import dev.pando.sql.internal.entities.jdbc.JdbcEntityStore;
import dev.pando.tools.Logs;
import dev.pando.tools.Poll;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.event.Level;

@Isolated("it reads the whole log")
@Tag("slow")
@Timeout(60)
final class WarmUpTest {
    private static final Duration LONG = Duration.ofHours(1);
    private static final EntityStore.Holder PEER = new EntityStore.Holder(1, "peer@localhost");

    private final Node node = Node.start("new");
    private final Logs logs =
            Logs.capture(Level.INFO, "dev.pando.core", "dev.pando.cluster", "dev.pando.horde", "dev.pando.entities");
    private final AtomicInteger transactions = new AtomicInteger();
    private final DataSource database;
    private final EntityStore store;

    WarmUpTest(@TempDir Path folder) {
        database = Settings.databaseIn(folder);
        store = JdbcEntityStore.open(database, "shop", opened -> opened.shards(1));
    }

    @AfterEach
    void close() {
        logs.close();
        node.close();
        store.close();
    }

    @Test
    void aWarmUpLeavesNoDataLogLineProcessOrType() throws SQLException {
        join(PEER, "Cart");
        store.execute(PEER, Instant.EPOCH, List.of(new Operation.Acquire(0)));
        var codec = node.codec();
        try (Connection observer = database.getConnection()) {
            long version = dataVersion(observer);

            warmUp(LONG, () -> {});

            assertThat(dataVersion(observer)).isEqualTo(version);
        }
        assertThat(logs.events()).isEmpty();
        assertThat(transactions).hasValueGreaterThan(3);
        assertThat(node.processCount()).isZero();
        assertThat(node.codec()).isSameAs(codec);
    }

    @Test
    void aLoneNodeSkipsItDespiteItsFormerLeaseAndANodeWithoutEntities() {
        join(new EntityStore.Holder(100, node.name().toString()), "Cart");
        join(PEER);

        warmUp(LONG, () -> {});

        assertThat(transactions).hasValue(0);
        assertThat(logs.events()).isEmpty();
    }

    @Test
    void itEndsWhenTheOnlyOtherNodeLeaves() {
        join(PEER, "Cart");

        warmUp(LONG, () -> store.membership().leave(PEER));

        assertThat(transactions).hasValue(3);
    }

    @Test
    void theStartGoesOnIfTheDatabaseFails() {
        join(PEER, "Cart");

        warmUp(LONG, () -> {
            throw new StateStoreException("connection refused", true, null);
        });

        assertThat(transactions).hasValue(1);
        assertThat(logs.with("has failed to warm up")).hasSize(1);
    }

    @Test
    void theStartGoesOnAfterTheTimeoutIfTheDatabaseHangs() {
        join(PEER, "Cart");
        var answer = new CompletableFuture<Boolean>();

        warmUp(Duration.ofMillis(200), answer::join);

        Poll.until("the warm-up waits for the database", () -> transactions.get() == 1);
        answer.cancel(false);
        assertThat(logs.with("ends its warm-up after 200 ms")).hasSize(1);
    }

    record Cart(String id) implements Entity<Cart.Add, Integer> {
        static final AtomicInteger RUNS = new AtomicInteger();

        record Add() implements Ask<Cart, Integer> {}

        @Override
        public Integer init() {
            RUNS.incrementAndGet();
            return 0;
        }

        @Override
        public Step<Integer> handle(Add add, Integer items) {
            RUNS.incrementAndGet();
            return Step.reply(add, items + 1, items + 1);
        }
    }

    @Test
    void aSecondNodeWarmsUpBeforeItJoinsAndRunsNoUserCode(@TempDir Path folder) {
        DataSource shared = Settings.databaseIn(folder);
        try (Pando first = Pando.start(shared, Cart.class)) {
            List<Integer> peersDuringWarmUp = new CopyOnWriteArrayList<>();
            DataSource watched = intercept(DataSource.class, shared, "prepareStatement", () -> {
                if (Thread.currentThread().getName().startsWith("warm-up")) {
                    peersDuringWarmUp.add(first.cluster().nodes().size());
                }
            });
            try (Pando second = Pando.start(watched, Cart.class)) {
                assertThat(peersDuringWarmUp).startsWith(0, 0);
                assertThat(Cart.RUNS).hasValue(0);
                assertThat(second.call(new Cart("a"), new Cart.Add())).isEqualTo(1);
            }
        }
    }

    private void join(EntityStore.Holder holder, String... kinds) {
        store.membership().renew(holder, LONG);
        store.membership()
                .announce(
                        holder,
                        new Leaseholder.Profile(
                                "127.0.0.1:1", new TreeSet<>(List.of(kinds)), new TreeSet<>(), Optional.empty()));
    }

    private void warmUp(Duration timeout, Runnable beforeTransaction) {
        EntityStore watched = intercept(EntityStore.class, store, "execute", () -> {
            transactions.incrementAndGet();
            beforeTransaction.run();
        });
        WarmUp.run(WarmUp.scratch().settings(), node, watched, timeout);
    }

    private static <T> T intercept(Class<T> type, T target, String name, Runnable before) {
        return type.cast(Proxy.newProxyInstance(
                WarmUpTest.class.getClassLoader(), new Class<?>[] {type}, (_, method, arguments) -> {
                    if (method.getName().equals(name)) {
                        before.run();
                    }
                    try {
                        Object result = method.invoke(target, arguments);
                        return method.getName().equals("getConnection")
                                ? intercept(Connection.class, (Connection) result, name, before)
                                : result;
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                }));
    }

    /// Changes whenever another connection commits a change.
    private static long dataVersion(Connection connection) throws SQLException {
        try (var statement = connection.createStatement();
                var row = statement.executeQuery("pragma data_version")) {
            row.next();
            return row.getLong(1);
        }
    }
}
