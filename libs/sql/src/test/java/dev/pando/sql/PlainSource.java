package dev.pando.sql;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicInteger;
import org.sqlite.SQLiteDataSource;

/// A data source that opens a connection of the driver for each call. The superclass only supplies the other methods.
final class PlainSource extends SQLiteDataSource {

    final AtomicInteger opened = new AtomicInteger();

    private final Database database;

    PlainSource(Database database) {
        this.database = database;
    }

    @Override
    public Connection getConnection() throws SQLException {
        opened.incrementAndGet();
        return database.connect();
    }
}
