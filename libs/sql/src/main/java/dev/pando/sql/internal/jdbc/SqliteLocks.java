package dev.pando.sql.internal.jdbc;

import dev.pando.sql.SqlErrors;
import dev.pando.sql.SqliteDatabase;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLNonTransientException;
import java.sql.SQLTransientException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.sqlite.SQLiteConnection;
import org.sqlite.SQLiteErrorCode;
import org.sqlite.SQLiteException;

/// Waits for the locks of a SQLite file that several JVMs share.
///
/// **Problem.** SQLite's busy handler sleeps in native code, which pins the carrier of a virtual thread. It also has no
/// queue: a writer that begins its next transaction at once starves one that polls.
///
/// **Approach.** The busy handler is off while we wait, and we poll from Java. A writer holds a [LockFile], the
/// turnstile, while it waits for the write lock, and releases it when it has that lock. So the previous writer cannot
/// begin again before the waiting one has had its turn.
///
/// **Invariant.** Only SQLite's own lock protects the data. A writer passes a turnstile that stays locked, so a frozen
/// process that holds it slows the others down and does not stop them.
public final class SqliteLocks {

    /// SQLite truncates the write-ahead log to this size whenever it restarts the log.
    public static final long WAL_BYTES_KEPT = 16L << 20;

    private static final Logger log = LoggerFactory.getLogger(SqliteDatabase.class);

    /// How long a statement waits in native code for a lock that [#beginImmediate] has not taken.
    public static final Duration BUSY_TIMEOUT = Duration.ofSeconds(5);

    private static final Duration TURNSTILE_TIMEOUT = Duration.ofMillis(250);
    private static final Duration MIGRATION_TIMEOUT = Duration.ofMinutes(10);
    private static final Duration READERS_TIMEOUT = Duration.ofMillis(250);
    private static final long WAL_BYTES_MAX = 64L << 20;

    /// Class 57, "resource not available". It is no conflict, because smaller batches would not help.
    private static final String UNAVAILABLE = "57000";

    public static final String NO_DATABASE = "3D000";

    /// Unlike a stale snapshot, these end if a statement waits.
    private static final Set<SQLiteErrorCode> LOCKED =
            EnumSet.of(SQLiteErrorCode.SQLITE_BUSY, SQLiteErrorCode.SQLITE_BUSY_RECOVERY);

    /// The size of each log that a reader has kept from being truncated, at the last attempt.
    private static final Map<Path, Long> BLOCKED_LOGS = new ConcurrentHashMap<>();

    /// Without the proxy of a pool, which might take a busy database for a broken connection.
    private final SQLiteConnection connection;

    private final Path file;

    public SqliteLocks(Connection connection) throws SQLException {
        this.connection = connection.unwrap(SQLiteConnection.class);
        this.file = fileOf(this.connection);
    }

    private static Path fileOf(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet main = statement.executeQuery("pragma database_list")) {
            String name = main.next() ? main.getString("file") : "";
            if (name.isEmpty()) {
                throw new SQLNonTransientException(
                        "an in-memory or temporary SQLite database keeps nothing; name a file in its URL", NO_DATABASE);
            }
            return Path.of(name);
        }
    }

    /// Sets WAL and `synchronous=FULL`. On macOS only `fullfsync` gets past the cache of the drive.
    public void makeDurable() throws SQLException {
        SqliteVersion.check(connection);
        switchToWal();
        Sql.execute(connection, "pragma synchronous = full");
        Sql.execute(connection, "pragma fullfsync = on");
        Sql.execute(connection, "pragma journal_size_limit = " + WAL_BYTES_KEPT);
    }

    /// Switching to WAL needs an exclusive lock, for which SQLite does not call the busy handler.
    private void switchToWal() throws SQLException {
        Deadline deadline = Deadline.after(BUSY_TIMEOUT);
        awaitWithoutBusyHandler(BUSY_TIMEOUT, () -> openLog(deadline));
        if (!Sql.text(connection, "pragma journal_mode").equals("wal")) {
            throw new SQLNonTransientException(
                    file + " cannot use a write-ahead log; put it on a local disk, and remove options from its URL",
                    NO_DATABASE);
        }
    }

    private boolean openLog(Deadline deadline) throws IOException, SQLException, InterruptedException {
        if (SqliteFiles.areNoted(connection)) {
            return deadline.poll(() -> tryTo("pragma journal_mode = wal"));
        }
        Optional<Path> lost = SqliteFiles.lostByAny(file);
        if (lost.isPresent()) {
            throw outage(lost.get());
        }
        // A database that has just been switched opens its log with the next read.
        boolean opened = deadline.poll(() -> tryTo("pragma journal_mode = wal") && tryTo("pragma schema_version"));
        if (opened) {
            SqliteFiles.note(connection, file);
        }
        return opened;
    }

    /// Replaces the driver's empty, deferred transaction by one that has the write lock.
    public void beginImmediate(Duration timeout) throws SQLException {
        Sql.execute(connection, "commit");
        boolean begun = false;
        try {
            awaitWithoutBusyHandler(
                    timeout, () -> writeInTurn(Deadline.after(timeout), () -> tryTo("begin immediate")));
            begun = true;
        } finally {
            if (!begun) {
                new SqliteControl().rollBack(connection);
            }
        }
    }

    private boolean writeInTurn(Deadline deadline, Deadline.Attempt write)
            throws IOException, SQLException, InterruptedException {
        requireSameFiles();
        try (var turnstile = new LockFile(file, "-writer.lock")) {
            if (!turnstile.awaitTurn(deadline.left())) {
                return false;
            }
            var _ = turnstile.lock(TURNSTILE_TIMEOUT);
            limitLog();
            return deadline.poll(write);
        }
    }

    /// Runs a statement in auto-commit mode. If it meets the write lock, it queues as a transaction does.
    @Nullable
    Object inTurn(Duration timeout, Proxies.Call statement) throws SQLException {
        List<@Nullable Object> result = new ArrayList<>(1);
        Deadline.Attempt attempt = () -> {
            try {
                return result.add(statement.proceed());
            } catch (SQLException e) {
                if (e instanceof SQLiteException refusal && LOCKED.contains(refusal.getResultCode())) {
                    return false;
                }
                throw e;
            } catch (RuntimeException | Error e) {
                throw e;
            } catch (Throwable e) {
                throw new SQLException(e);
            }
        };
        awaitWithoutBusyHandler(timeout, () -> attempt.succeeds() || writeInTurn(Deadline.after(timeout), attempt));
        return result.getFirst();
    }

    private void requireSameFiles() throws IOException, SQLException {
        Optional<Path> lost = SqliteFiles.lostBy(connection, file);
        if (lost.isEmpty()) {
            return;
        }
        // The commits in a deleted log exist only while it is open. A checkpoint saves them, but would corrupt the
        // database if another process had written to a new log.
        if (lost.get().equals(SqliteFiles.log(file)) && logSize() == 0) {
            var _ = tryTo("pragma wal_checkpoint(passive)");
        }
        throw outage(lost.get());
    }

    private static SQLException outage(Path lost) {
        return new SQLTransientException(lost + " was deleted or moved while it was in use", UNAVAILABLE);
    }

    /// SQLite restarts the log only when no reader uses it, which never happens if readers overlap. So writers
    /// pause until the current readers are done. After a reader that takes longer, the next attempt comes when the
    /// log has doubled.
    private void limitLog() throws IOException, SQLException, InterruptedException {
        long size = logSize();
        if (size <= WAL_BYTES_MAX) {
            BLOCKED_LOGS.remove(file);
        } else if (size > 2 * BLOCKED_LOGS.getOrDefault(file, 0L)
                && !Deadline.after(READERS_TIMEOUT).poll(this::tryToTruncateLog)) {
            BLOCKED_LOGS.put(file, size);
            log.warn(
                    "the write-ahead log of {} has {} MB, and grows until a long read transaction ends",
                    file,
                    size >> 20);
        }
    }

    private long logSize() throws IOException {
        return SqliteFiles.size(SqliteFiles.log(file));
    }

    /// The first column says whether the checkpoint was blocked.
    private boolean tryToTruncateLog() throws SQLException {
        return Sql.text(connection, "pragma wal_checkpoint(truncate)").equals("0");
    }

    public Path file() {
        return file;
    }

    /// Holds no connection, because the migration may need the only one of a pool.
    public static void migrate(Path file, Runnable migration) throws SQLException {
        await(file, MIGRATION_TIMEOUT, () -> {
            try (var mutex = new LockFile(file, "-migration.lock")) {
                boolean locked = mutex.awaitTurn(MIGRATION_TIMEOUT) && mutex.lock(MIGRATION_TIMEOUT);
                if (locked) {
                    migration.run();
                }
                return locked;
            }
        });
    }

    @FunctionalInterface
    private interface Wait {
        boolean endsInTime() throws IOException, SQLException, InterruptedException;
    }

    private void awaitWithoutBusyHandler(Duration timeout, Wait wait) throws SQLException {
        int busyTimeout = connection.getBusyTimeout();
        connection.setBusyTimeout(0);
        try {
            await(file, timeout, wait);
        } finally {
            connection.setBusyTimeout(busyTimeout);
        }
    }

    private static void await(Path file, Duration timeout, Wait wait) throws SQLException {
        try {
            if (!wait.endsInTime()) {
                throw new SQLTransientException(
                        "another connection has kept " + file + " locked for " + timeout.toMillis() + " ms",
                        UNAVAILABLE);
            }
        } catch (IOException e) {
            throw new SQLTransientException(file + " cannot be locked for writing: " + e, UNAVAILABLE);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new SQLTransientException("interrupted while waiting for a lock of " + file, UNAVAILABLE);
        }
    }

    /// False if the database is busy.
    private boolean tryTo(String sql) throws SQLException {
        try {
            Sql.execute(connection, sql);
            return true;
        } catch (SQLException e) {
            if (SqlErrors.isConflict(e)) {
                return false;
            }
            throw e;
        }
    }
}
