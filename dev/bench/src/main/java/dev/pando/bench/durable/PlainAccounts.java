package dev.pando.bench.durable;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicLong;
import javax.sql.DataSource;

/// A row for each account, and an update with a commit for each change.
record PlainAccounts(DataSource source) implements Accounts {

    static final String CREATE = "create table plain (id varchar(300) primary key, state bytea not null)";

    /// As many as the state of a [DurableAccount] takes.
    private static final int BYTES = 100;

    @Override
    public Account open(String id) throws SQLException {
        change("insert into plain (state, id) values (?, ?)", id);
        AtomicLong balance = new AtomicLong();
        return cents -> {
            change("update plain set state = ? where id = ?", id);
            return balance.addAndGet(cents);
        };
    }

    private void change(String sql, String id) throws SQLException {
        try (Connection connection = source.getConnection();
                PreparedStatement change = connection.prepareStatement(sql)) {
            change.setBytes(1, new byte[BYTES]);
            change.setString(2, id);
            change.executeUpdate();
        }
    }

    @Override
    public void close() {
        // The pool is the benchmark's.
    }
}
