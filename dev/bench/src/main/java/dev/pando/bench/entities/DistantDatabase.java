package dev.pando.bench.entities;

import com.zaxxer.hikari.HikariDataSource;
import dev.pando.Ask;
import dev.pando.Entity;
import dev.pando.Pando;
import dev.pando.bench.entities.EntitiesReport.Figure;
import dev.pando.bench.measure.Callers;
import dev.pando.bench.measure.Sql;
import dev.pando.bench.measure.Waits;
import dev.pando.core.Step;
import dev.pando.postgres.DatabaseProxy;
import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import javax.sql.DataSource;

/// Measures changes of states of 10 kB in a database that is 2 ms away, beside plain JDBC on a pool of the same size.
final class DistantDatabase {

    private static final Duration ROUND_TRIP = Duration.ofMillis(2);
    private static final Callers CALLERS = new Callers(64);

    /// Random, so that PostgreSQL cannot compress it to nothing.
    private static final String TEXT = new Random(1)
            .ints(10_000, 'a', 'z' + 1)
            .mapToObj(Character::toString)
            .collect(Collectors.joining());

    record Document(int id) implements Entity<Document.Edit, Document.Content> {
        record Content(long version, String text) {}

        record Edit(boolean writes) implements Ask<Document, Long> {}

        @Override
        public Content init() {
            return new Content(0, TEXT);
        }

        @Override
        public Step<Content> handle(Edit edit, Content content) {
            long version = content.version() + 1;
            if (edit.writes()) {
                effects().write(BesideJdbc.UPDATE_LISTING, version, id);
            }
            return Step.reply(edit, version, new Content(version, content.text()));
        }
    }

    private final long[] versionsOfPando = new long[CALLERS.count()];
    private final long[] versionsOfJdbc = new long[CALLERS.count()];
    private final EntitiesBench.Settings settings;
    private final Consumer<String> log;

    DistantDatabase(EntitiesBench.Settings settings, Consumer<String> log) {
        this.settings = settings;
        this.log = log;
    }

    List<Figure> measure(String url) throws SQLException, IOException, InterruptedException {
        String ids = "generate_series(0, " + (CALLERS.count() - 1) + ")";
        Sql.execute(url, "create table listing (id int primary key, cents bigint not null)");
        Sql.execute(url, "create table documents (id int primary key, version bigint not null, body text not null)");
        Sql.execute(url, "insert into listing select " + ids + ", 0");
        Sql.execute(url, "insert into documents select " + ids + ", 0, '" + TEXT + "'");
        try (var link = new DatabaseProxy(url, ROUND_TRIP);
                HikariDataSource ofPando = pool(link);
                HikariDataSource ofJdbc = pool(link);
                Pando pando = Pando.start(ofPando, Document.class)) {
            return List.of(compare(pando, ofJdbc, false), compare(pando, ofJdbc, true));
        }
    }

    private static HikariDataSource pool(DatabaseProxy link) {
        var pool = new HikariDataSource();
        pool.setJdbcUrl(link.url());
        return pool;
    }

    /// Gives each contender as many turns for its warm-up as for the measurement.
    private Figure compare(Pando pando, DataSource pool, boolean writes) throws InterruptedException {
        String title = (writes ? "writes" : "changes") + "/s, 10 kB, database " + ROUND_TRIP.toMillis() + " ms away";
        List<Double> ofPando = new ArrayList<>();
        List<Double> ofJdbc = new ArrayList<>();
        for (int round = 1 - settings.rounds(); round <= settings.rounds(); round++) {
            double pandoRate = CALLERS.perSecond(
                    settings.turn(),
                    id -> Waits.check(
                            "a version",
                            ++versionsOfPando[id],
                            pando.call(new Document(id), new Document.Edit(writes), Waits.LIMIT)));
            double jdbcRate = CALLERS.perSecond(
                    settings.turn(), id -> Waits.check("a version", ++versionsOfJdbc[id], edit(pool, id, writes)));
            log.accept(String.format(
                    Locale.ROOT,
                    "%s, %s: Pando %,.0f, JDBC %,.0f",
                    title,
                    round > 0 ? "round " + round : "warm-up",
                    pandoRate,
                    jdbcRate));
            if (round > 0) {
                ofPando.add(pandoRate);
                ofJdbc.add(jdbcRate);
            }
        }
        return Figure.besideJdbc(title, ofPando, ofJdbc);
    }

    /// Optimistic locking needs no transaction for one row, and so takes the fewest round trips.
    private static long edit(DataSource pool, int id, boolean writes) throws SQLException {
        try (Connection connection = pool.getConnection()) {
            connection.setAutoCommit(!writes);
            Document.Content content = read(connection, id);
            long version = content.version() + 1;
            update(
                    connection,
                    "update documents set version = ?, body = ? where id = ? and version = ?",
                    version,
                    content.text(),
                    id,
                    content.version());
            if (writes) {
                update(connection, BesideJdbc.UPDATE_LISTING, version, id);
                connection.commit();
            }
            return version;
        }
    }

    private static Document.Content read(Connection connection, int id) throws SQLException {
        try (PreparedStatement query =
                connection.prepareStatement("select version, body from documents where id = ?")) {
            query.setInt(1, id);
            try (ResultSet row = query.executeQuery()) {
                row.next();
                return new Document.Content(row.getLong(1), row.getString(2));
            }
        }
    }

    private static void update(Connection connection, String sql, Object... values) throws SQLException {
        try (PreparedStatement update = connection.prepareStatement(sql)) {
            for (int i = 0; i < values.length; i++) {
                update.setObject(i + 1, values[i]);
            }
            Waits.check("the changed rows", 1, update.executeUpdate());
        }
    }
}
