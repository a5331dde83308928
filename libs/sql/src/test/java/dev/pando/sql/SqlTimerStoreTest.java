package dev.pando.sql;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.core.Node;
import dev.pando.core.TimerStore;
import dev.pando.core.TimerStore.Claimed;
import dev.pando.core.TimerStore.Settlement;
import dev.pando.core.TimerStore.Timer;
import dev.pando.sql.internal.timers.SqlTimerStore;
import dev.pando.sql.internal.timers.TimerLocation;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/// What only a database shows: row locks, connections, and the table that nodes of 0.2 share.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ParameterizedClass
@EnumSource(names = {"H2", "POSTGRES"})
@Tag("slow")
class SqlTimerStoreTest {

    private static final Instant NOON = Instant.parse("2030-05-06T12:00:00Z");

    @SuppressWarnings("NullAway") // set once for each kind
    private Database database;

    private CountingSource source;
    private TimerStore store;

    @Parameter
    private Database.Kind kind;

    @BeforeParameterizedClassInvocation
    void start() throws SQLException {
        database = kind.open();
        SqlStateStore.migrate(new CountingSource(database));
    }

    @AfterParameterizedClassInvocation
    @SuppressWarnings("NullAway") // the next kind may not open
    void closeDatabase() throws SQLException {
        if (database == null) {
            return; // skipped without PostgreSQL
        }
        database.close();
        database = null;
    }

    @BeforeEach
    void clear() throws SQLException {
        database.run("delete from durable_timer");
        source = new CountingSource(database);
        store = new SqlTimerStore(source);
    }

    private static Timer timer(String id, String receiver) {
        return new Timer(id, NOON, receiver, new byte[] {1}, new byte[] {2}, "");
    }

    private List<Timer> claim(String application, long holder, String... receivers) {
        SequencedMap<String, Integer> wanted = new LinkedHashMap<>();
        List.of(receivers).forEach(receiver -> wanted.put(receiver, 10));
        return store.claim(application, holder, wanted, NOON, NOON.plusSeconds(60)).stream()
                .map(Claimed::timer)
                .toList();
    }

    private Connection lock(String id) throws SQLException {
        Connection connection = database.connect();
        connection.setAutoCommit(false);
        try (Statement statement = connection.createStatement()) {
            statement.execute("update durable_timer set schedule = '' where id = '" + id + "'");
        }
        return connection;
    }

    @Test
    void aLockedTimerIsNotOvertakenAndDelaysNoOtherReceiver() throws SQLException {
        List.of(timer("locked", "ada"), timer("second", "ada"), timer("other", "bob"))
                .forEach(timer -> store.put("", timer));

        try (Connection frozen = lock("locked")) {
            assertThat(claim("", 1, "ada", "bob")).extracting(Timer::id).containsExactly("other");
            frozen.rollback();
        }
    }

    @Test
    void theSettlementOfALockedTimerIsReturnedAndTheOthersAreApplied() throws SQLException {
        List.of(timer("locked", "ada"), timer("cancelled", "bob"), timer("other", "bob"))
                .forEach(timer -> store.put("", timer));
        List<Settlement> settlements = claim("", 1, "ada", "bob").stream()
                .<Settlement>map(timer -> new Settlement.Delivered(timer, Optional.empty()))
                .toList();
        assertThat(store.cancel("", "cancelled")).isTrue();

        try (Connection frozen = lock("locked")) {
            assertThat(store.settle("", 1, settlements)).containsExactly(settlements.getFirst());
            frozen.rollback();
        }

        assertThat(store.dueAt("", "other")).isEmpty();
    }

    @Test
    void concurrentCallersSetTheSameTimersWithoutAnErrorThroughFourConnections() throws Exception {
        List<Callable<Object>> puts = IntStream.range(0, 40)
                .mapToObj(i -> Executors.callable(() -> store.put("", timer("t" + i / 4, "ada"))))
                .toList();

        try (var threads = Executors.newFixedThreadPool(20)) {
            for (Future<Object> put : threads.invokeAll(puts)) {
                put.get();
            }
        }

        assertThat(claim("", 1, "ada")).hasSize(10);
        assertThat(source.peak.get()).isLessThanOrEqualTo(4);
    }

    @Test
    void twoDataSourcesAreRecognizedAsOneDatabaseOrAsTwo() throws SQLException {
        try (Database another = kind.open();
                Node node = Node.start("alpha")) {
            SqlStateStore.migrate(new CountingSource(another));
            var location = new TimerLocation(store);

            assertThat(location.isSharedWith(new SqlTimerStore(new CountingSource(database)), node))
                    .isTrue();
            assertThat(location.isSharedWith(new SqlTimerStore(new CountingSource(another)), node))
                    .isFalse();
        }
    }

    /// The insert of release 0.2.
    private void insertAsRelease02(String id, String receiver, Instant takenUntil) throws SQLException {
        try (Connection connection = database.connect();
                PreparedStatement insert = connection.prepareStatement(
                        "insert into durable_timer (id, due_at, taken_until, receiver, request, request_id,"
                                + " schedule) values (?, ?, ?, ?, ?, ?, '')")) {
            insert.setString(1, id);
            insert.setObject(2, NOON.atOffset(ZoneOffset.UTC));
            insert.setObject(3, takenUntil.atOffset(ZoneOffset.UTC));
            insert.setString(4, receiver);
            insert.setBytes(5, new byte[] {1});
            insert.setBytes(6, new byte[] {2});
            insert.executeUpdate();
        }
    }

    private List<String> visibleToRelease02() throws SQLException {
        try (Connection connection = database.connect();
                PreparedStatement select = connection.prepareStatement(
                        "select * from durable_timer where due_at <= ? and taken_until <= ?")) {
            select.setObject(1, NOON.atOffset(ZoneOffset.UTC));
            select.setObject(2, NOON.atOffset(ZoneOffset.UTC));
            List<String> ids = new ArrayList<>();
            try (ResultSet row = select.executeQuery()) {
                while (row.next()) {
                    ids.add(row.getString("id"));
                }
            }
            return ids;
        }
    }

    @Test
    void timersOfRelease02AreClaimedReplacedAndCancelledUnlessItHasTakenThem() throws SQLException {
        for (String id : List.of("kept", "replaced", "cancelled")) {
            insertAsRelease02(id, "ada", NOON);
        }
        insertAsRelease02("taken", "bob", NOON.plusSeconds(60));

        store.put("", timer("replaced", "eve"));
        assertThat(store.cancel("", "cancelled")).isTrue();

        assertThat(claim("", 1, "ada", "bob")).extracting(Timer::id).containsExactly("kept");
        assertThat(visibleToRelease02()).containsExactly("replaced");
    }

    @Test
    void release02SeesNeitherNamedTimersNorDeadLetters() throws SQLException {
        store.put("named", timer("named", "ada"));
        store.put("", timer("dead", "ada"));
        var failed = new Settlement.Failed(claim("", 1, "ada").getFirst(), Optional.empty(), NOON, 1, "broken");

        assertThat(store.settle("", 1, List.of(failed))).isEmpty();

        assertThat(store.deadLetters("", 0, 10)).hasSize(1);
        assertThat(visibleToRelease02()).isEmpty();
    }
}
