package dev.pando.sql;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.postgres.PostgresServer;
import dev.pando.postgres.SharedPostgres;
import dev.pando.sql.internal.entities.Changes;
import dev.pando.sql.internal.entities.EntityStore;
import dev.pando.sql.internal.entities.EntityStore.Holder;
import dev.pando.sql.internal.entities.Item;
import dev.pando.sql.internal.entities.Key;
import dev.pando.sql.internal.entities.Operation;
import dev.pando.sql.internal.entities.Result;
import dev.pando.sql.internal.entities.Settlement;
import dev.pando.sql.internal.jdbc.Sql;
import dev.pando.tools.Jdbc;
import dev.pando.tools.Poll;
import dev.pando.tools.Tools;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.ds.PGSimpleDataSource;

/// A read skips the messages that its entity has handled, and no other.
@Timeout(120)
@Tag("slow")
final class InboxFloorsTest {

    private static final Holder ANN = new Holder(1, "ann");
    private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");
    private static final Key KEY = new Key(0, "Account", "a");
    private static final int BATCH = Operation.Load.ITEMS_MAX;

    private final PGSimpleDataSource source = new PGSimpleDataSource();
    private EntityStore store;
    private long token;

    @BeforeEach
    void open() throws SQLException {
        Tools.need(PostgresServer.programs().isPresent(), PostgresServer.MISSING);
        source.setURL(SharedPostgres.newDatabase());
        source.setUser(PostgresServer.USER);
        store = SqlEntityStore.open(source, "test");
        var _ = store.shards(1);
        token = ((Result.Acquired) execute(store, new Operation.Acquire(0))).token();
    }

    @AfterEach
    void close() {
        if (store != null) {
            store.close();
        }
    }

    @Test
    void besideAnOldSnapshotAndADeadLetterAReadDoesNotStepOverEarlierMessages() throws Exception {
        int batches = 30;
        try (Connection dump = source.getConnection()) {
            Sql.execute(dump, "begin isolation level repeatable read; select 1");
            send("failing", 2);
            settle(List.of(dead(inbox(store).getFirst())));
            for (int i = 0; i < batches; i++) {
                handleBatch();
            }
        }
        store.close();

        // A session publishes its counts when it ends.
        var _ = Poll.value(
                () -> number("select numbackends from pg_stat_database where datname = current_database()"),
                sessions -> sessions == 1);
        assertThat(number(
                        "select idx_tup_read from pg_stat_user_indexes where indexrelname = 'pando_entity_item_inbox'"))
                .isBetween(1L * batches * BATCH, 4L * batches * BATCH);
    }

    @Test
    void aMessageThatCommitsLateIsReadAtOnce() throws SQLException {
        try (Connection application = source.getConnection()) {
            application.setAutoCommit(false);
            store.sender(application, "late").send(KEY, new byte[0], "", NOW);
            for (int i = 0; i < 3; i++) {
                handleBatch();
            }
            application.commit();
        }

        assertThat(inbox(store)).extracting(Item::name).containsExactly("late");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "execute on function pg_lock_status()",
                "select on pg_database, pg_stat_activity, pg_replication_slots"
            })
    void thePollerFindsMessagesAlthoughCatalogsAreHidden(String privilege) throws SQLException {
        String user = "app_" + source.getDatabaseName();
        Jdbc.execute(
                source::getConnection,
                "create role " + user + " login",
                "grant all on all tables in schema public to " + user,
                "grant all on all sequences in schema public to " + user,
                "revoke " + privilege + " from public");
        var restricted = new PGSimpleDataSource();
        restricted.setURL(source.getURL());
        restricted.setUser(user);
        store.close();
        store = SqlEntityStore.open(restricted, "test");

        handleBatch();
        send("after the burst", 1);

        assertThat(store.due(ANN, NOW, Optional.empty(), 10).entities()).hasSize(1);
        assertThat(store.jobs().poll(NOW).complete()).isTrue();
        assertThat(store.admin().backlog(NOW, 0, Set.of()).oldSnapshot()).isEmpty();
    }

    @Test
    void aMessageIsFoundAfterTheSequenceWasSetBack() throws SQLException {
        handleBatch();
        var _ = number("select setval('pando_entity_item_nr_seq', 1)");
        send("low", 1);
        poll();

        assertThat(inbox(store)).extracting(Item::name).containsExactly("low");
    }

    @Test
    void retriesAndDiscardsOfAnotherNodeGiveTheSameInboxAsAReadFromTheStart() {
        var random = new Random(1);
        try (EntityStore other = SqlEntityStore.open(source, "test")) {
            for (int step = 0; step < 200; step++) {
                List<Item> inbox = inbox(store);
                assertThat(inbox)
                        .as("step %d", step)
                        .extracting(Item::number)
                        .isEqualTo(inbox(other).stream().map(Item::number).toList());
                switch (random.nextInt(8)) {
                    case 0, 1 -> send("sender " + random.nextInt(3), 1 + random.nextInt(3));
                    case 2 ->
                        settle(inbox.stream()
                                .limit(1)
                                .map(InboxFloorsTest::dead)
                                .toList());
                    case 3 ->
                        settle(inbox.stream()
                                .limit(1)
                                .map(item -> failed(item, Optional.of(NOW)))
                                .toList());
                    case 4 ->
                        other.admin()
                                .deadLetters(0, 1)
                                .forEach(letter -> assertThat(
                                                random.nextBoolean()
                                                        ? other.admin()
                                                                .retryDeadLetter(letter.item()
                                                                        .number())
                                                        : other.admin()
                                                                .discardDeadLetter(letter.item()
                                                                        .number()))
                                        .isTrue());
                    default -> handleBatch();
                }
            }
        }
    }

    private void handleBatch() {
        send("busy", BATCH);
        for (List<Item> inbox = inbox(store); !inbox.isEmpty(); inbox = inbox(store)) {
            settle(inbox.stream()
                    .<Settlement>map(item -> new Settlement.Done(item.number()))
                    .toList());
        }
        poll();
    }

    private void poll() {
        var _ = store.due(ANN, NOW, Optional.empty(), 10);
    }

    private static Settlement dead(Item item) {
        return failed(item, Optional.empty());
    }

    private static Settlement failed(Item item, Optional<Instant> retryAt) {
        return new Settlement.Failed(item.number(), 1, retryAt, "failed");
    }

    private List<Item> inbox(EntityStore reader) {
        return ((Result.Loaded) execute(reader, new Operation.Load(KEY, token, false, true, List.of()))).inbox();
    }

    private void send(String sender, int count) {
        commit(List.of(), Collections.nCopies(count, new Changes.Message(KEY, Optional.of(sender), new byte[0], "")));
    }

    private void settle(List<Settlement> settled) {
        commit(settled, List.of());
    }

    private void commit(List<Settlement> settled, List<Changes.Message> messages) {
        var changes =
                new Changes(Optional.empty(), settled, false, List.of(), List.of(), messages, List.of(), List.of());
        var _ = execute(
                store, new Operation.Commit(KEY, token, changes, messages.isEmpty() ? List.of() : List.of(KEY)));
    }

    private static Result execute(EntityStore store, Operation operation) {
        return store.execute(ANN, NOW, List.of(operation)).getFirst();
    }

    private long number(String query) throws SQLException {
        return Long.parseLong(Jdbc.column(source::getConnection, query).getFirst());
    }
}
