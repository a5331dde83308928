package dev.pando.bench.entities;

import dev.pando.bench.measure.Sql;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import javax.sql.DataSource;

/// A saga in the caller's thread, which nothing resumes after a crash. One transaction inserts the order, and one for
/// each step updates a participant and the order.
///
/// @param pool without auto-commit
record JdbcSaga(DataSource pool) implements Saga {

    private static final String BOOK = "update participants set booked = booked + 1 where id = ?";

    static void createTables(String url, int callers) throws SQLException {
        Sql.execute(url, "create table orders (id bigint primary key, done int not null)");
        Sql.execute(url, "create table participants (id bigint primary key, booked bigint not null)");
        Sql.execute(url, "insert into participants select generate_series(0, " + callers * STEPS + "), 0");
    }

    @Override
    public int run(long order, int caller) throws SQLException {
        try (Connection connection = pool.getConnection()) {
            var _ = update(connection, "insert into orders values (?, 0)", order);
            connection.commit();
            int done = 0;
            for (long step = 0; step < STEPS; step++) {
                var _ = update(connection, BOOK, (long) caller * STEPS + step);
                done += update(connection, "update orders set done = done + 1 where id = ?", order);
                connection.commit();
            }
            return done;
        }
    }

    /// The work of one step as a transaction of its own. Returns 1.
    int book(int participant) throws SQLException {
        try (Connection connection = pool.getConnection()) {
            int booked = update(connection, BOOK, participant);
            connection.commit();
            return booked;
        }
    }

    private static int update(Connection connection, String sql, long id) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            statement.setLong(1, id);
            return statement.executeUpdate();
        }
    }
}
