package dev.pando.sql;

import dev.pando.core.StateStore;
import dev.pando.core.StateStore.Opening;
import dev.pando.core.Token;
import dev.pando.sql.StateRequest.Open;
import dev.pando.sql.StateRequest.Outcome;
import dev.pando.sql.StateRequest.Write;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The tables of durable servers. A batch has any number of states to read, and of changes to write.
///
/// A change overwrites what is there, so it can be written twice.
record StateTable(TokenFence fence) implements FencedTable<StateRequest, Outcome> {

    @Override
    public String key(StateRequest request) {
        return request.key();
    }

    @Override
    public Token token(StateRequest request) {
        return request.token();
    }

    @Override
    public List<Outcome> write(Connection connection, List<StateRequest> requests) throws SQLException {
        List<Write> writes = only(Write.class, requests);
        if (!writes.isEmpty()) {
            TimerEffects.apply(connection, writes);
            write(connection, writes, Upserts.of(connection));
        }
        Map<String, Opening.Opened> opened = read(
                connection, only(Open.class, requests).stream().map(Open::key).toList());
        List<Outcome> outcomes = new ArrayList<>();
        for (StateRequest request : requests) {
            Opening.Opened content = opened.get(request.key());
            outcomes.add(content == null ? new Outcome.Written() : new Outcome.Opened(content));
        }
        return outcomes;
    }

    private static <T extends StateRequest> List<T> only(Class<T> type, List<StateRequest> requests) {
        return requests.stream().filter(type::isInstance).map(type::cast).toList();
    }

    @Override
    public Outcome refused(StateRequest request, Admission.Refused refusal) {
        return new Outcome.Refused(refusal.highest());
    }

    // ---- reading

    private static Map<String, Opening.Opened> read(Connection connection, List<String> keys) throws SQLException {
        if (keys.isEmpty()) {
            return Map.of();
        }
        if (connection.getTransactionIsolation() > Connection.TRANSACTION_READ_COMMITTED) {
            // The transaction would not see what the predecessor has written while this one waited for its lock.
            throw new SQLException("durable states need connections with the isolation READ COMMITTED", "25001");
        }
        Map<String, byte[]> states = new LinkedHashMap<>();
        try (PreparedStatement select =
                connection.prepareStatement("select state_key, state from durable_state where state_key = any(?)")) {
            select.setArray(1, connection.createArrayOf("varchar", keys.toArray()));
            try (ResultSet row = select.executeQuery()) {
                while (row.next()) {
                    states.put(row.getString(1), row.getBytes(2));
                }
            }
        }
        Map<String, List<byte[]>> answers = answers(connection, keys);
        Map<String, Opening.Opened> opened = new LinkedHashMap<>();
        keys.forEach(key -> opened.put(
                key, new Opening.Opened(Optional.ofNullable(states.get(key)), answers.getOrDefault(key, List.of()))));
        return opened;
    }

    private static Map<String, List<byte[]>> answers(Connection connection, List<String> keys) throws SQLException {
        Map<String, List<byte[]>> answers = new LinkedHashMap<>();
        try (PreparedStatement select = connection.prepareStatement(
                "select state_key, answer from durable_answer where state_key = any(?) order by nr")) {
            select.setArray(1, connection.createArrayOf("varchar", keys.toArray()));
            try (ResultSet row = select.executeQuery()) {
                while (row.next()) {
                    answers.computeIfAbsent(row.getString(1), _ -> new ArrayList<>())
                            .add(row.getBytes(2));
                }
            }
        }
        return answers;
    }

    // ---- writing

    /// How a database replaces a row, or inserts it if there is none.
    private enum Upserts {
        POSTGRES(
                "insert into durable_state (state_key, state, written_at) values (?, ?, current_timestamp)"
                        + " on conflict (state_key) do update set state = excluded.state,"
                        + " written_at = excluded.written_at",
                "insert into durable_answer (state_key, request, answer) values (?, ?, ?)"
                        + " on conflict (state_key, request) do update set answer = excluded.answer"),
        OTHER(
                "merge into durable_state (state_key, state, written_at) key (state_key)"
                        + " values (?, ?, current_timestamp)",
                "merge into durable_answer (state_key, request, answer) key (state_key, request) values (?, ?, ?)");

        final String state;
        final String answer;

        Upserts(String state, String answer) {
            this.state = state;
            this.answer = answer;
        }

        static Upserts of(Connection connection) throws SQLException {
            return connection.getMetaData().getDatabaseProductName().equals("PostgreSQL") ? POSTGRES : OTHER;
        }
    }

    private static void write(Connection connection, List<Write> writes, Upserts dialect) throws SQLException {
        try (PreparedStatement change = connection.prepareStatement(dialect.state)) {
            for (Write write : writes) {
                change.setString(1, write.key());
                change.setBytes(2, write.change().state());
                change.addBatch();
            }
            change.executeBatch();
        }
        if (writes.stream().anyMatch(write -> !write.change().answers().isEmpty())) {
            writeAnswers(connection, writes, dialect);
        }
        if (writes.stream().anyMatch(write -> !write.change().forgotten().isEmpty())) {
            forgetAnswers(connection, writes);
        }
    }

    private static void writeAnswers(Connection connection, List<Write> writes, Upserts dialect) throws SQLException {
        try (PreparedStatement insert = connection.prepareStatement(dialect.answer)) {
            for (Write write : writes) {
                for (StateStore.Answer answer : write.change().answers()) {
                    insert.setString(1, write.key());
                    insert.setString(2, answer.id());
                    insert.setBytes(3, answer.content());
                    insert.addBatch();
                }
            }
            insert.executeBatch();
        }
    }

    private static void forgetAnswers(Connection connection, List<Write> writes) throws SQLException {
        try (PreparedStatement delete =
                connection.prepareStatement("delete from durable_answer where state_key = ? and request = ?")) {
            for (Write write : writes) {
                for (String request : write.change().forgotten()) {
                    delete.setString(1, write.key());
                    delete.setString(2, request);
                    delete.addBatch();
                }
            }
            delete.executeBatch();
        }
    }
}
