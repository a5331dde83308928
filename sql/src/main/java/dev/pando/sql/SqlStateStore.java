package dev.pando.sql;

import dev.pando.core.StateStore;
import dev.pando.core.StateStoreException;
import dev.pando.core.TimerStore;
import dev.pando.core.Token;
import dev.pando.core.spi.Host;
import dev.pando.sql.StateRequest.Outcome;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps the states of durable servers in a SQL database: PostgreSQL or H2.
///
/// ```text
/// SqlStateStore.migrate(dataSource);
/// SqlStateStore states = SqlStateStore.open(dataSource);
/// Node node = Node.start("bank", Protocols.of(Account.class), Resources.of(states));
/// Pid account = node.start(new Account("17"));
/// ```
///
/// Use one store on each node. The servers of a node share commits: what they change while a transaction runs is
/// written by the next one (see [BatchWriter]). A [TokenFence] refuses the changes of former holders.
///
/// Connections need the isolation `READ COMMITTED`, which is the default of both databases. A state has 1 MB at
/// most in H2. See `docs/durable-state.md`.
public final class SqlStateStore implements StateStore, AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(SqlStateStore.class);
    private static final TokenFence FENCE = TokenFence.in("durable_fence");

    private final Host host;
    private final BatchWriter<StateRequest, Outcome> writer;
    private final TimerStore timers;

    private SqlStateStore(Host host, DataSource source, BatchWriter<StateRequest, Outcome> writer) {
        this.timers = new SqlTimerStore(host, source);
        this.host = host;
        this.writer = writer;
    }

    /// Creates the tables of durable states and timers, or brings them up to date. Their names begin with
    /// `durable_`. They can be in the schema of an application: Flyway keeps their history apart, in
    /// `durable_history`. Several nodes may call this at the same time.
    ///
    /// @param source of connections whose user may create tables. In H2 it has to be the administrator, because
    ///     the database is also told to write each commit at once
    public static void migrate(DataSource source) {
        Flyway.configure(SqlStateStore.class.getClassLoader())
                .dataSource(source)
                .locations("classpath:db/durable")
                .table("durable_history")
                .baselineOnMigrate(true)
                .baselineVersion("0")
                .loggers("slf4j")
                .load()
                .migrate();
        try (Connection connection = source.getConnection()) {
            if (connection.getMetaData().getDatabaseProductName().equals("H2")) {
                writeAtOnce(connection);
                warnOfReusedSpace(connection);
            }
        } catch (SQLException e) {
            throw new IllegalStateException("the database cannot be told to write each commit at once", e);
        }
    }

    /// By itself H2 writes a commit up to half a second later.
    private static void writeAtOnce(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute("set write_delay 0");
        }
    }

    /// After a kill, H2 2.5.252 misses the last commits in reused space. Only the URL can turn that off.
    private static void warnOfReusedSpace(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("select setting_value from information_schema.settings"
                        + " where setting_name = 'REUSE_SPACE' and database_path() is not null")) {
            if (row.next() && row.getBoolean(1)) {
                log.warn("H2 can lose the last changes of durable states when its process is killed."
                        + " Add ;REUSE_SPACE=FALSE to its URL, or use PostgreSQL");
            }
        }
    }

    /// Opens a store whose tables exist ([#migrate]). The database may be away for the moment.
    ///
    /// @param source of connections; the store uses one at a time
    public static SqlStateStore open(DataSource source) {
        return open(source, BatchConfig.standard());
    }

    /// As [#open(DataSource)], with other limits.
    public static SqlStateStore open(DataSource source, BatchConfig config) {
        Host host = Host.jvm();
        return new SqlStateStore(
                host,
                source,
                BatchWriter.start(host, "the store of durable states", source, new StateTable(FENCE), config));
    }

    @Override
    public Opening open(String key, Token token, Duration timeout) {
        return switch (ask(new StateRequest.Open(key, token), timeout)) {
            case Outcome.Opened(Opening.Opened content) -> content;
            case Outcome.Refused(Token highest) -> new Opening.Refused(highest);
            case Outcome.Written _ -> throw new IllegalStateException("'" + key + "' was written, not read");
        };
    }

    @Override
    public boolean write(String key, Token token, Change change, Duration timeout) {
        return write(key, token, change, List.of(), timeout);
    }

    @Override
    public boolean write(String key, Token token, Change change, List<Effect> effects, Duration timeout) {
        return ask(new StateRequest.Write(key, token, change, List.copyOf(effects)), timeout)
                instanceof Outcome.Written;
    }

    @Override
    public Optional<TimerStore> timers() {
        return Optional.of(timers);
    }

    private Outcome ask(StateRequest request, Duration timeout) {
        try {
            return writer.write(request, timeout);
        } catch (WriteException e) {
            boolean refused = e.reason() == WriteException.Reason.FAILED;
            throw new StateStoreException(refused ? refusal(e) : describe(e), !refused, e);
        }
    }

    private static String describe(WriteException e) {
        return e.getCause() instanceof Exception cause
                ? e.getMessage() + ": " + Failures.line(cause)
                : Objects.requireNonNullElse(e.getMessage(), "");
    }

    /// The messages of data and constraint errors quote the row, so only their state is told.
    private static String refusal(WriteException e) {
        String state = e.getCause() instanceof SQLException sql ? String.valueOf(sql.getSQLState()) : "";
        return state.startsWith("22") || state.startsWith("23") ? "SQLState " + state : describe(e);
    }

    /// Whether the database answers within the time. For readiness checks.
    public boolean isAvailable(Duration within) {
        return writer.isAvailable(within);
    }

    /// Stores what is on its way, and ends the store's thread. Close the node before, and the data source
    /// afterwards.
    @Override
    public void close() {
        writer.close();
        host.scheduler().close();
    }
}
