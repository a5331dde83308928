package dev.pando.sql;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.sqlite.SQLiteDataSource;

/// A data source that opens a connection of the driver for each call. The superclass only supplies the other methods.
final class PlainSource extends SQLiteDataSource {

    final List<Connection> connections = new CopyOnWriteArrayList<>();

    private final Database database;

    PlainSource(Database database) {
        this.database = database;
    }

    @Override
    public Connection getConnection() throws SQLException {
        Connection connection = database.connect();
        connections.add(connection);
        return connection;
    }
}
