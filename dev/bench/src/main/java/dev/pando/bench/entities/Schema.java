package dev.pando.bench.entities;

import dev.pando.bench.measure.Sql;
import java.sql.SQLException;
import java.util.concurrent.ThreadLocalRandom;

/// A schema with a random name in a PostgreSQL database. Closing it drops it.
record Schema(String database, String name) implements AutoCloseable {

    static Schema create(String database) throws SQLException {
        Schema schema = new Schema(
                database, "pando_bench_" + ThreadLocalRandom.current().nextInt(Integer.MAX_VALUE));
        Sql.execute(database, "create schema " + schema.name);
        return schema;
    }

    String url() {
        return database + (database.contains("?") ? "&" : "?") + "currentSchema=" + name;
    }

    @Override
    public void close() throws SQLException {
        Sql.execute(database, "drop schema " + name + " cascade");
    }
}
