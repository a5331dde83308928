package dev.pando;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import dev.pando.core.Step;
import dev.pando.sql.internal.entities.Write;
import dev.pando.sql.internal.jdbc.Product;
import dev.pando.tools.Jdbc;
import dev.pando.tools.Logs;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.time.OffsetTime;
import java.util.Calendar;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TimeZone;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.event.Level;

/// The application's rows in each format of a SQLite file.
@Timeout(120)
final class SqliteWritesTest {
    private static final Instant EXPIRY = Instant.parse("2020-05-01T10:00:00Z");

    record Voucher(String id) implements Entity<Voucher.Issue, Boolean> {
        record Issue(Optional<String> owner) implements Ask<Voucher, Void> {}

        @Override
        public Boolean init() {
            return false;
        }

        @Override
        public Step<Boolean> handle(Issue issue, Boolean issued) {
            effects().write("insert into vouchers values (?, ?)", issue.owner(), EXPIRY);
            return Step.reply(issue, true);
        }
    }

    @TempDir
    private Path folder;

    private static Pando.Builder node() {
        return Pando.builder(Voucher.class).shards(2).shutdownHook(false);
    }

    private static void createTables(Jdbc.Connector database) throws SQLException {
        Jdbc.execute(
                database,
                "create table owners (id text primary key)",
                "create table vouchers (owner text references owners on delete cascade, expires timestamptz)",
                "insert into owners values ('ada')");
    }

    private static void issue(Pando pando, String owner) {
        pando.call(new Voucher(owner), new Voucher.Issue(Optional.of(owner)));
    }

    private static List<String> vouchers(Pando pando) throws SQLException {
        return Jdbc.column(pando.dataSource()::getConnection, "select owner || ' ' || expires from vouchers");
    }

    @Test
    void aNewFolderEnforcesForeignKeysAndStoresIsoTimesOfOneLength() throws SQLException {
        try (Pando pando = node().start(folder)) {
            createTables(pando.dataSource()::getConnection);
            issue(pando, "ada");

            assertThatThrownBy(() -> issue(pando, "bob")).hasMessageContaining("FOREIGN KEY");
            assertThat(vouchers(pando)).containsExactly("ada 2020-05-01T10:00:00.000000Z");
            Jdbc.execute(pando.dataSource()::getConnection, "delete from owners");
            assertThat(vouchers(pando)).isEmpty();
        }
    }

    @Test
    void sqlitesOwnTimesAreReadAsUtcInAnyZone() throws SQLException {
        try (Pando pando = node().start(folder);
                var connection = pando.dataSource().getConnection();
                var sql = connection.createStatement();
                var row = sql.executeQuery("select datetime('" + EXPIRY + "'), '10:00+02:00'")) {
            assertThat(row.next()).isTrue();

            assertThat(row.getTimestamp(1, Calendar.getInstance(TimeZone.getTimeZone("Asia/Tokyo")))
                            .toInstant())
                    .isEqualTo(EXPIRY);
            assertThat(row.getObject(1, Instant.class)).isEqualTo(EXPIRY);
            assertThat(row.getObject(2, OffsetTime.class)).hasToString("10:00+02:00");
        }
    }

    @Test
    void anIllFormedLocaleIsRefused() {
        assertThat(Write.Statement.of(Shop.AUDIT, Locale.of("de_DE")).invalidParameter())
                .get()
                .asString()
                .contains("parameter 1", "Locale.forLanguageTag");
    }

    @Test
    void theApplicationsOwnPoolKeepsItsSettingsAndTheDriversTimes() throws SQLException {
        try (var pool = new HikariDataSource()) {
            pool.setJdbcUrl("jdbc:sqlite:" + folder.resolve("own.db"));
            pool.setMaximumPoolSize(1);
            createTables(pool::getConnection);
            try (Pando pando = node().reservedConnections(0).start(pool)) {
                issue(pando, "ada");

                assertThatThrownBy(() -> issue(pando, "bob")).hasMessageContaining("FOREIGN KEY");
                assertThat(vouchers(pando)).containsExactly("ada " + EXPIRY);
                assertThat(Jdbc.number(pool::getConnection, "pragma foreign_keys"))
                        .isZero();
            }
        }
    }

    @Test
    void aFileOfRelease04KeepsItsBehaviourUntilItsOwnerFollowsTheWarning() throws SQLException {
        try (Pando pando = node().start(folder)) {
            createTables(pando.dataSource()::getConnection);
            Jdbc.execute(pando.dataSource()::getConnection, "pragma application_id = 0");
        }
        String pragma = "pragma application_id = 1346457139";

        try (Logs logged = Logs.capture(Level.WARN, "dev.pando.sql");
                Pando pando = node().start(folder)) {
            issue(pando, "bob");

            assertThat(vouchers(pando)).containsExactly("Optional[bob] " + EXPIRY);
            assertThat(logged.warnings())
                    .filteredOn(line -> line.contains(pragma))
                    .hasSize(1);
            Jdbc.execute(
                    pando.dataSource()::getConnection,
                    "update vouchers set expires = strftime('%Y-%m-%dT%H:%M:%f000Z', expires)",
                    pragma);
        }
        try (Pando pando = node().start(folder)) {
            issue(pando, "ada");

            assertThat(vouchers(pando))
                    .containsExactly("Optional[bob] 2020-05-01T10:00:00.000000Z", "ada 2020-05-01T10:00:00.000000Z");
        }
    }

    @Test
    void aWriteThatIgnoresARollbackOfSqliteFailsAndKeepsNoRow() throws SQLException {
        try (var shop = new Shop(Product.SQLITE, folder)) {
            var change = shop.change(effects -> {
                effects.write(lent -> assertThatThrownBy(
                                () -> Shop.run(lent, "insert or rollback into customers values ('a', 'x'), ('b', 'x')"))
                        .isInstanceOf(SQLException.class));
                effects.write(Shop.AUDIT, "booked");
            });

            assertThat(Shop.fails(EntityException.Reason.FAILED, () -> shop.call("ada", change)))
                    .contains("SQLState 23505");
            assertThat(shop.audit()).isEmpty();
            assertThat(shop.call("ada", shop.write(Shop.AUDIT, "next"))).isEqualTo(1);
        }
    }
}
