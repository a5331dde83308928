package dev.pando.proof.database;

import static dev.pando.tools.CondaForge.NEWEST_POSTGRES;
import static dev.pando.tools.CondaForge.OLDEST_POSTGRES;
import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.util.Credentials;
import dev.pando.Ask;
import dev.pando.Entity;
import dev.pando.Job;
import dev.pando.Pando;
import dev.pando.core.Step;
import dev.pando.postgres.PgBouncer;
import dev.pando.postgres.PostgresServer;
import dev.pando.postgres.SharedPostgres;
import dev.pando.sql.SqlSchema;
import dev.pando.testkit.FreePorts;
import dev.pando.tools.CondaForge;
import dev.pando.tools.Poll;
import dev.pando.tools.Tools;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.postgresql.ds.PGSimpleDataSource;

/// Entities keep one contract on each set-up of a database. To cover another one, add a row.
@Isolated("it changes the default locale")
@Timeout(300)
final class DatabaseSetUpsIT {

    /// More than one page of any query, and than any fetch size below.
    private static final int MESSAGES = 150;

    /// These rows combine the settings that have broken Pando before, and run in each build.
    static List<SetUp> combined() {
        return List.of(new SetUp("manual commits, a schema of the pool, a fetch size and savepoints", it -> {
            it.sql = "create schema shop";
            it.schema = "shop";
            it.urlOptions = "defaultRowFetchSize=10&autosave=always";
            it.pool = pool -> {
                pool.setAutoCommit(false);
                pool.setSchema("shop");
                pool.setTransactionIsolation("TRANSACTION_SERIALIZABLE");
            };
        }));
    }

    static List<SetUp> pools() {
        return List.of(
                new SetUp("no pool", it -> {
                    it.wrapper = DatabaseSetUpsIT::withoutPool;
                    it.reserves = false;
                }),
                new SetUp("a pool of 1", it -> {
                    it.pool = pool -> pool.setMaximumPoolSize(1);
                    it.reserves = false;
                }),
                new SetUp("a pool of 2", it -> it.pool = pool -> pool.setMaximumPoolSize(2)),
                new SetUp("leak detection", it -> it.pool = pool -> pool.setLeakDetectionThreshold(2000)),
                new SetUp("a subclass that computes its credentials", it -> {
                    it.newPool = TokenPool::new;
                    it.pool = pool -> pool.setUsername("expired");
                }),
                new SetUp("a wrapper that hides the pool and sets the schema", it -> {
                    it.sql = "create schema north";
                    it.schema = "north";
                    it.wrapper = pool -> inSchema(pool, "north");
                }),
                new SetUp("manual commits and a schema from the pool's first statement", it -> {
                    it.sql = "create schema shop";
                    it.schema = "shop";
                    it.pool = pool -> {
                        pool.setAutoCommit(false);
                        pool.setConnectionInitSql("select set_config('search_path', 'shop', false)");
                    };
                }),
                new SetUp("PgBouncer in transaction mode", it -> it.throughPgBouncer = true));
    }

    static List<SetUp> drivers() {
        return Stream.of(
                        "preferQueryMode=simple",
                        "prepareThreshold=-1",
                        "binaryTransfer=false&stringtype=unspecified&reWriteBatchedInserts=true",
                        "autosave=conservative&cleanupSavepoints=true&defaultRowFetchSize=1")
                .map(options -> new SetUp(options, it -> it.urlOptions = options))
                .toList();
    }

    static List<SetUp> servers() {
        return List.of(
                new SetUp("unusual defaults of the database", it -> it.sql = """
                    alter database {database} set default_transaction_isolation = serializable;
                    alter database {database} set timezone = 'Pacific/Chatham';
                    alter database {database} set bytea_output = escape;
                    alter database {database} set standard_conforming_strings = off;
                    alter database {database} set idle_session_timeout = '1s'
                    """),
                new SetUp("a schema that only the setting names, behind PgBouncer", it -> {
                    it.sql = "create schema \"My Shop\"";
                    it.schema = "My Shop";
                    it.builder = builder -> builder.schema("My Shop");
                    it.throughPgBouncer = true;
                }),
                new SetUp("a schema before public", it -> {
                    it.sql = "create schema staging";
                    it.schema = "staging";
                    it.urlOptions = "currentSchema=staging,public";
                }),
                new SetUp("a user without DDL rights", it -> {
                    it.sql = "create user guest;" + SqlSchema.entities().migrationSql()
                            + SqlSchema.entities().grantSql("guest");
                    it.pool = pool -> pool.setUsername("guest");
                }),
                new SetUp("Arabic digits", it -> it.locale = Locale.forLanguageTag("ar-EG")),
                new SetUp("Turkish letters", it -> it.locale = Locale.forLanguageTag("tr-TR")),
                new SetUp("the oldest PostgreSQL", it -> it.version = OptionalInt.of(OLDEST_POSTGRES)),
                new SetUp("the newest PostgreSQL", it -> it.version = OptionalInt.of(NEWEST_POSTGRES)));
    }

    record Counter(String id) implements Entity<Counter.Request, Long> {
        sealed interface Request {}

        record Add(long amount) implements Request, Ask<Counter, Long> {}

        /// Adds 1 to another counter so many times, and to this one by a timer and by a job.
        record Spread(Counter other, int times) implements Request, Ask<Counter, Void> {}

        /// Fails twice, so that it is claimed, retried and finished.
        record Fetch() implements Job<Add> {
            @Override
            public Add run(String id) {
                throw new IllegalStateException("the service is unavailable");
            }

            @Override
            public Add failed(String error) {
                return new Add(1);
            }
        }

        @Override
        public Long init() {
            return 0L;
        }

        @Override
        public Step<Long> handle(Request request, Long sum) {
            return switch (request) {
                case Add add -> Step.reply(add, sum + add.amount(), sum + add.amount());
                case Spread spread -> {
                    IntStream.range(0, spread.times()).forEach(_ -> effects().send(spread.other(), new Add(1)));
                    effects().setTimer("once", Duration.ofMillis(1), new Add(1));
                    effects().start(new Fetch());
                    yield Step.reply(spread, sum);
                }
            };
        }
    }

    private static final Counter ADA = new Counter("Ada's \\ İ\t");
    private static final Counter BEN = new Counter("ben");

    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private final Locale formerLocale = Locale.getDefault();

    @TempDir
    Path folder;

    @AfterEach
    void close() throws Exception {
        Locale.setDefault(formerLocale);
        for (AutoCloseable resource : opened) {
            resource.close();
        }
    }

    @ParameterizedTest
    @MethodSource("combined")
    void entitiesWorkWithSettingsThatHaveBrokenThemBefore(SetUp setUp) throws Exception {
        checkContract(setUp);
    }

    @ParameterizedTest
    @MethodSource({"pools", "drivers", "servers"})
    @Tag("thorough")
    void entitiesWorkOnEachSetUp(SetUp setUp) throws Exception {
        checkContract(setUp);
    }

    private void checkContract(SetUp setUp) throws Exception {
        String direct = createDatabase(setUp);
        String url = (setUp.throughPgBouncer ? startPgBouncer(direct) : direct) + "?" + setUp.urlOptions;
        Locale.setDefault(setUp.locale);
        HikariDataSource pool = pool(setUp, url);
        Pando first = start(setUp, pool);
        assertThat(first.callOnce("key", ADA, new Counter.Add(5))).isEqualTo(5);
        first.call(ADA, new Counter.Spread(BEN, MESSAGES));
        awaitSum(first, BEN, MESSAGES);
        awaitSum(first, ADA, 7);
        if (setUp.reserves) {
            callWhileHoldingThePool(first, pool);
        }

        HikariDataSource secondPool = pool(setUp, url);
        Pando second = start(setUp, secondPool);
        assertThat(second.cluster().nodes()).containsExactly(first.node().name());
        first.close();

        assertThat(second.callOnce("key", ADA, new Counter.Add(5))).isEqualTo(5);
        assertThat(second.call(BEN, new Counter.Add(1))).isEqualTo(MESSAGES + 1);
        assertThat(second.ids(Counter.class)).containsExactly(ADA, BEN);
        assertThat(run(
                        direct,
                        "select string_agg(distinct schemaname, ', ') from pg_tables where tablename like 'pando%'"))
                .isEqualTo(setUp.schema);
        second.node().close();
        awaitReturnOfAllConnections(pool);
        awaitReturnOfAllConnections(secondPool);
    }

    private static void awaitReturnOfAllConnections(HikariDataSource pool) throws InterruptedException {
        Poll.until(
                "the pool is idle",
                Duration.ofMinutes(5),
                () -> !pool.isRunning() || pool.getHikariPoolMXBean().getActiveConnections() == 0);
    }

    private static void callWhileHoldingThePool(Pando pando, HikariDataSource pool) throws Exception {
        int share = pool.getMaximumPoolSize() - Math.min(2, pool.getMaximumPoolSize() / 2);
        List<Connection> held = new ArrayList<>();
        try {
            while (held.size() < share) {
                held.add(pool.getConnection());
            }
            assertThat(pando.call(BEN, new Counter.Add(1))).isEqualTo(MESSAGES + 1);
            assertThat(pando.call(BEN, new Counter.Add(-1))).isEqualTo(MESSAGES);
        } finally {
            for (Connection connection : held) {
                connection.close();
            }
        }
    }

    private static void awaitSum(Pando pando, Counter counter, long sum) {
        assertThat(pando.await(counter, new Counter.Add(0), found -> found >= sum, Duration.ofMinutes(4)))
                .contains(sum);
    }

    private Pando start(SetUp setUp, HikariDataSource pool) {
        Pando.Builder builder = Pando.builder(Counter.class)
                .shards(8)
                .job(Counter.Fetch.class, options -> options.attempts(2).concurrency(1));
        setUp.builder.accept(builder);
        Pando pando = builder.start(setUp.wrapper.apply(pool));
        opened.addFirst(pando);
        return pando;
    }

    private HikariDataSource pool(SetUp setUp, String url) {
        HikariDataSource pool = setUp.newPool.get();
        opened.addFirst(pool);
        pool.setJdbcUrl(url);
        pool.setUsername(PostgresServer.USER);
        pool.setMaximumPoolSize(4);
        setUp.pool.accept(pool);
        return pool;
    }

    private String createDatabase(SetUp setUp) throws Exception {
        Tools.need(PostgresServer.programs().isPresent(), PostgresServer.MISSING);
        String url = setUp.version.isPresent() ? startServer(setUp.version.getAsInt()) : SharedPostgres.newDatabase();
        var _ = run(url, setUp.sql.replace("{database}", url.substring(url.lastIndexOf('/') + 1)));
        return url;
    }

    private String startServer(int version) throws Exception {
        var server = PostgresServer.create(
                CondaForge.postgres(version), folder, FreePorts.take(1).getFirst(), "fsync=off");
        opened.addFirst(server);
        server.start();
        String url = server.url(PostgresServer.USER);
        assertThat(run(url, "show server_version")).startsWith(version + ".");
        return url;
    }

    private String startPgBouncer(String url) throws Exception {
        Tools.need(PgBouncer.program().isPresent(), PgBouncer.MISSING);
        PgBouncer bouncer = PgBouncer.start(folder, url);
        opened.addFirst(bouncer);
        return bouncer.url(url);
    }

    /// Returns the first value of a query, and otherwise empty text.
    private static String run(String url, String sql) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url, PostgresServer.USER, "");
                Statement statement = connection.createStatement()) {
            return statement.execute(sql) && statement.getResultSet().next()
                    ? statement.getResultSet().getString(1)
                    : "";
        }
    }

    /// As a pool for Amazon RDS, which computes a token for each new connection.
    private static final class TokenPool extends HikariDataSource {
        @Override
        public Credentials getCredentials() {
            return Credentials.of(PostgresServer.USER, "token");
        }
    }

    private static DataSource withoutPool(HikariDataSource pool) {
        var source = new PGSimpleDataSource();
        source.setURL(pool.getJdbcUrl());
        source.setUser(pool.getUsername());
        return source;
    }

    private static DataSource inSchema(HikariDataSource pool, String schema) {
        return (DataSource) Proxy.newProxyInstance(
                DatabaseSetUpsIT.class.getClassLoader(), new Class<?>[] {DataSource.class}, (_, method, _) -> {
                    if (!method.getName().equals("getConnection")) {
                        throw new SQLFeatureNotSupportedException(method.getName());
                    }
                    Connection connection = pool.getConnection();
                    connection.setSchema(schema);
                    return connection;
                });
    }
}
