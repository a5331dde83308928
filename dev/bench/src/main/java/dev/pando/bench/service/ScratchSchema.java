package dev.pando.bench.service;

import dev.pando.donations.LedgerConfig;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Optional;
import java.util.UUID;

/// The tables of one measurement. On PostgreSQL they are in a new schema, which [#close] drops, so that all servers
/// begin with empty tables. Any other database is used as it is.
record ScratchSchema(LedgerConfig config, Optional<String> name) implements AutoCloseable {

    static boolean isPostgres(LedgerConfig database) {
        return database.url().startsWith("jdbc:postgresql:");
    }

    static ScratchSchema in(LedgerConfig database) throws SQLException {
        if (!isPostgres(database)) {
            return new ScratchSchema(database, Optional.empty());
        }
        String name = "bench_" + UUID.randomUUID().toString().replace("-", "");
        String url = database.url() + (database.url().contains("?") ? "&" : "?") + "currentSchema=" + name;
        var schema = new ScratchSchema(LedgerConfig.of(url, database.user(), database.password()), Optional.of(name));
        schema.execute("create schema " + name);
        return schema;
    }

    long donations() throws SQLException {
        try (Connection connection = connect();
                Statement statement = connection.createStatement();
                ResultSet count = statement.executeQuery("select count(*) from donation")) {
            return count.next() ? count.getLong(1) : 0;
        }
    }

    @Override
    public void close() throws SQLException {
        if (name.isPresent()) {
            execute("drop schema " + name.get() + " cascade");
        }
    }

    private void execute(String sql) throws SQLException {
        try (Connection connection = connect();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private Connection connect() throws SQLException {
        return DriverManager.getConnection(config.url(), config.user(), config.password());
    }
}
