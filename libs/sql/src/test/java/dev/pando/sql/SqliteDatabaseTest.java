package dev.pando.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.pando.core.NodeName;
import dev.pando.core.StateStore;
import dev.pando.core.StateStoreException;
import dev.pando.core.Token;
import dev.pando.sql.internal.jdbc.ImmediateTransactions;
import dev.pando.sql.internal.jdbc.Sql;
import dev.pando.sql.internal.jdbc.SqliteLocks;
import dev.pando.tools.Jdbc;
import dev.pando.tools.Poll;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.sqlite.SQLiteDataSource;

/// Settings, locks and outages that only SQLite has. The contract tests have what all databases promise.
final class SqliteDatabaseTest {

    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final Token TOKEN = new Token(1, NodeName.of("alpha"), 1);

    @TempDir
    private Path folder;

    private SqliteDatabase database() {
        return SqliteDatabase.at(folder.resolve("pando.db"));
    }

    private static boolean write(SqlStateStore store, String key, int bytes) {
        return store.write(key, TOKEN, new StateStore.Change(new byte[bytes], List.of(), List.of()), LIMIT);
    }

    /// Hands out the same connection again and again, as a pool does.
    private static Unsteady poolOf(Connection connection) {
        var pool = new Unsteady(new Database() {
            @Override
            public Connection connect() {
                return connection;
            }

            @Override
            public String held() {
                throw new UnsupportedOperationException();
            }

            @Override
            public void close() {}
        });
        pool.keepOpen();
        return pool;
    }

    @Test
    void aUrlOfTheApplicationGetsWalAndSynchronousFull() throws SQLException {
        var source = new SQLiteDataSource();
        source.setUrl("jdbc:sqlite:" + folder.resolve("own.db") + "?synchronous=OFF&transaction_mode=IMMEDIATE");
        SqlStateStore.migrate(source);

        try (Connection connection = source.getConnection()) {
            assertThat(Sql.text(connection, "pragma synchronous")).isEqualTo("0");
            try (SqlStateStore store = SqlStateStore.open(poolOf(connection))) {
                assertThat(write(store, "a", 1)).isTrue();
            }

            assertThat(Sql.text(connection, "pragma journal_mode")).isEqualTo("wal");
            assertThat(Sql.text(connection, "pragma synchronous")).isEqualTo("2");
        }
    }

    @Test
    void aDatabaseInMemoryIsRefused() {
        var source = new SQLiteDataSource();
        source.setUrl("jdbc:sqlite::memory:");

        assertThatExceptionOfType(RuntimeException.class)
                .isThrownBy(() -> SqlStateStore.migrate(source))
                .withMessageContaining("name a file in its URL");
    }

    @Test
    void aFolderThatIsAFileIsRefused() throws IOException {
        Path file = Files.createFile(folder.resolve("data"));

        assertThatExceptionOfType(StateStoreException.class)
                .isThrownBy(() -> SqlStateStore.at(file))
                .withMessageContainingAll(file.toString(), "cannot be opened");
    }

    @ParameterizedTest
    @CsvSource({
        "max_page_count = 1, max_page_count = 1000000, disk is full",
        "query_only = on, query_only = off, readonly"
    })
    void aFullOrReadOnlyDatabaseIsAnOutageThatAWriteOutlasts(String fault, String fix, String cause) throws Exception {
        SqlStateStore.migrate(database());
        try (Connection connection = database().getConnection();
                SqlStateStore store = SqlStateStore.open(poolOf(connection))) {
            Sql.execute(connection, "pragma " + fault);
            var write = new FutureTask<>(() -> write(store, "a", 100_000));
            Thread.ofVirtual().start(write);

            Poll.until(() -> store.writer()
                    .outageCause()
                    .filter(text -> text.contains(cause))
                    .isPresent());
            assertThat(store.isAvailable(LIMIT)).isFalse();
            try (Connection other = database().getConnection()) {
                assertThat(Sql.text(other, "select count(*) from durable_fence"))
                        .as("no part of a batch is committed alone")
                        .isEqualTo("0");
            }
            Sql.execute(connection, "pragma " + fix);

            assertThat(write.get(LIMIT.toSeconds(), TimeUnit.SECONDS)).isTrue();
        }
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows cannot delete an open file")
    void noWriteIsConfirmedIntoADeletedFile() throws Exception {
        try (Connection connection = database().getConnection()) {
            connection.setAutoCommit(false);
            Files.delete(folder.resolve("pando.db"));

            assertThatExceptionOfType(SQLException.class)
                    .isThrownBy(() -> SqliteDatabase.beginWrite(connection, LIMIT))
                    .withMessageContaining("was deleted or moved");
        }
    }

    @ParameterizedTest
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows cannot delete an open file")
    @ValueSource(strings = {"pando.db", "pando.db-wal", "pando.db-shm"})
    void aReplacedFileStopsWritesAndNewConnectionsUntilItIsBack(String name) throws Exception {
        SqliteDatabase database = database();
        Path file = folder.resolve(name);
        try (Connection connection = database.getConnection()) {
            connection.setAutoCommit(false);
            Path aside = Files.move(file, folder.resolve("aside"));
            Files.createFile(file);

            assertThatExceptionOfType(SQLException.class)
                    .isThrownBy(() -> SqliteDatabase.beginWrite(connection, LIMIT))
                    .withMessageContaining(name + " was deleted or moved");
            assertThatExceptionOfType(SQLException.class)
                    .isThrownBy(database::getConnection)
                    .withMessageContaining(name + " was deleted or moved");

            Files.delete(file);
            Files.move(aside, file);
            SqliteDatabase.beginWrite(connection, LIMIT);
        }
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows cannot delete an open file")
    void theCommitsOfADeletedLogAreSavedBeforeTheConnectionCloses() throws Exception {
        try (Connection connection = writing()) {
            Sql.execute(connection, "create table gift as select 42 as cents");
            connection.commit();
            Files.delete(folder.resolve("pando.db-wal"));

            assertThatExceptionOfType(SQLException.class)
                    .isThrownBy(() -> SqliteDatabase.beginWrite(connection, LIMIT));

            Path afterKill = Files.copy(folder.resolve("pando.db"), folder.resolve("copy.db"));
            try (Connection copy = SqliteDatabase.at(afterKill).getConnection()) {
                assertThat(Sql.text(copy, "select cents from gift")).isEqualTo("42");
            }
        }
    }

    @Test
    void aLogWithoutItsDatabaseIsRefusedAndKept() throws IOException {
        Path log = Files.write(folder.resolve("pando.db-wal"), new byte[4096]);

        assertThatExceptionOfType(StateStoreException.class)
                .isThrownBy(() -> SqlStateStore.at(folder))
                .withMessageContaining("pando.db-wal has its latest commits");
        assertThat(log).hasSize(4096);
        assertThat(folder.resolve("pando.db")).doesNotExist();
    }

    @Test
    void lockFilesThatRootCreatesBelongToTheOwnerOfTheDatabase() throws IOException {
        assumeTrue(System.getProperty("user.name").equals("root"), "only root can give a file away");
        UserPrincipal service =
                folder.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName("nobody");
        Files.setOwner(Files.createFile(folder.resolve("pando.db")), service);

        try (SqlStateStore store = SqlStateStore.at(folder)) {
            assertThat(write(store, "a", 1)).isTrue();
        }

        assertThat(Files.getOwner(folder.resolve("pando.db-writer.lock"))).isEqualTo(service);
        assertThat(Files.getOwner(folder.resolve("pando.db-migration.lock"))).isEqualTo(service);
    }

    /// A thread in SQLite's busy handler would stay `RUNNABLE`.
    @Test
    void aVirtualThreadParksWhileItWaitsForTheWriteLock() throws Exception {
        try (Connection holder = writing();
                Connection waiter = database().getConnection()) {
            waiter.setAutoCommit(false);
            assertThatExceptionOfType(SQLException.class)
                    .isThrownBy(() -> SqliteDatabase.beginWrite(waiter, Duration.ofMillis(1)))
                    .withMessageContaining("another connection has kept");
            var begun = new FutureTask<>(() -> {
                SqliteDatabase.beginWrite(waiter, LIMIT);
                return true;
            });
            Thread thread = Thread.ofVirtual().start(begun);

            Poll.until(() -> thread.getState() == Thread.State.TIMED_WAITING);
            holder.commit();

            assertThat(begun.get(LIMIT.toSeconds(), TimeUnit.SECONDS)).isTrue();
        }
    }

    private Connection writing() throws SQLException {
        Connection connection = database().getConnection();
        connection.setAutoCommit(false);
        SqliteDatabase.beginWrite(connection, LIMIT);
        return connection;
    }

    @Test
    void timersAreReadWhileAnotherConnectionWrites() throws SQLException {
        try (SqlStateStore store = SqlStateStore.at(folder);
                Connection _ = writing()) {
            assertThat(store.timers().orElseThrow().dueAt("", "none")).isEmpty();
        }
    }

    @Test
    @Tag("thorough")
    void aLongReaderBlocksNoWriteAndTheLogShrinksAfterIt() throws Exception {
        Path log = folder.resolve("pando.db-wal");
        try (SqlStateStore store = SqlStateStore.at(folder);
                Connection reader = database().getConnection()) {
            reader.setAutoCommit(false);
            assertThat(Sql.text(reader, "select count(*) from durable_state")).isEqualTo("0");
            List<Boolean> written = new ArrayList<>();
            for (int i = 0; i < 19; i++) {
                written.add(write(store, "key " + i, 4 << 20));
            }
            assertThat(written).containsOnly(true);
            assertThat(Files.size(log)).isGreaterThan(64 << 20);

            reader.rollback();
            // The first commit checkpoints the log, and the second one restarts it.
            assertThat(write(store, "a", 1)).isTrue();
            assertThat(write(store, "b", 1)).isTrue();

            assertThat(Files.size(log)).isLessThanOrEqualTo(SqliteLocks.WAL_BYTES_KEPT);
        }
    }

    @Test
    void aStatementInAutoCommitModeWaitsForTheWriteLockOutsideOfNativeCode() throws Exception {
        DataSource source = ImmediateTransactions.wrap(database());
        Jdbc.execute(source::getConnection, "create table notes (n integer)");
        try (Connection holder = source.getConnection();
                Connection waiter = source.getConnection();
                PreparedStatement insert = waiter.prepareStatement("insert into notes values (?)")) {
            holder.setAutoCommit(false);
            Sql.execute(holder, "insert into notes values (1)");
            insert.setInt(1, 2);
            var inserted = new FutureTask<Integer>(insert::executeUpdate);
            Thread thread = Thread.ofVirtual().start(inserted);

            Poll.until("it leaves its carrier", () -> thread.getState() == Thread.State.TIMED_WAITING);
            holder.commit();

            assertThat(inserted.get()).isOne();
            assertThat(Sql.text(waiter, "select sum(n) from notes")).isEqualTo("3");
        }
    }
}
