package dev.pando.donations;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/// The table `client_key`, for the rows of one other table. Its unique hash decides between two spellings of a key that
/// are recorded at the same time.
enum ClientKeys {
    DONATION,
    ADJUSTMENT;

    /// Adds the keys of rows that the same transaction inserts.
    ///
    /// @param keys by the ids of their rows
    void insert(Connection connection, Map<String, ClientKey> keys) throws SQLException {
        SortedMap<String, Submission.Key> hashes = new TreeMap<>();
        keys.forEach((id, key) -> hashes.put(id, Submission.Key.of(key)));
        insertHashes(connection, hashes);
    }

    void insertHashes(Connection connection, Map<String, Submission.Key> keys) throws SQLException {
        if (keys.isEmpty()) {
            return;
        }
        try (PreparedStatement insert = connection.prepareStatement(
                "insert into client_key (kind, id, client, key_hash) values (?, ?, ?, ?)")) {
            for (Map.Entry<String, Submission.Key> row : keys.entrySet()) {
                insert.setString(1, kind());
                insert.setString(2, row.getKey());
                insert.setString(3, row.getValue().client().orElse(null));
                insert.setString(4, row.getValue().hash());
                insert.addBatch();
            }
            insert.executeBatch();
        }
    }

    /// The row that was recorded under a key.
    ///
    /// @param rows finds a row by its id
    <T> Optional<T> find(Connection connection, ClientKey key, Function<String, Optional<T>> rows) throws SQLException {
        for (String id : key.ids()) {
            // The row first: once it is visible, so is its client.
            Optional<T> row = rows.apply(id);
            if (row.isPresent() && key.matches(client(connection, id))) {
                return row;
            }
        }
        return Optional.empty();
    }

    private Optional<String> client(Connection connection, String id) throws SQLException {
        try (PreparedStatement select =
                connection.prepareStatement("select client from client_key where id = ? and kind = ?")) {
            select.setString(1, id);
            select.setString(2, kind());
            try (ResultSet row = select.executeQuery()) {
                return row.next() ? Optional.ofNullable(row.getString(1)) : Optional.empty();
            }
        }
    }

    private String kind() {
        return name().toLowerCase(Locale.ROOT);
    }
}
