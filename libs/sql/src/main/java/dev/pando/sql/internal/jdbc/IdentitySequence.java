package dev.pando.sql.internal.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The sequence of an identity column on PostgreSQL.
///
/// Logical replication copies rows, and leaves each sequence at its start. New rows would then overtake the waiting
/// ones, or collide with them. So a starting node advances a sequence that is behind its table.
///
/// @param isSampled whether the table is too large to find its highest number at each start
public record IdentitySequence(Scripts scripts, String table, String column, boolean isSampled) {

    private static final Logger log = LoggerFactory.getLogger(IdentitySequence.class);

    private static final List<IdentitySequence> ALL = List.of(
            new IdentitySequence(Scripts.ENTITIES, "pando_entity_cluster", "cluster", false),
            new IdentitySequence(Scripts.ENTITIES, "pando_entity_item", "nr", false),
            new IdentitySequence(Scripts.DURABLE, "durable_answer", "nr", true),
            new IdentitySequence(Scripts.DURABLE, "durable_timer", "nr", false),
            new IdentitySequence(Scripts.DURABLE, "durable_named_timer", "nr", false),
            new IdentitySequence(Scripts.DURABLE, "durable_dead_letter", "nr", false));

    /// Any row shows that a sequence is at its start.
    private static final int SAMPLE_ROWS = 1000;

    private static final String NAME_AND_PRIVILEGE = """
        select unnest(array[name, has_sequence_privilege(name, 'select')::text])
        from pg_attribute, pg_get_serial_sequence(attrelid::regclass::text, attname) name
        where attrelid = to_regclass(?) and attname = ? and name is not null
        """;

    public static List<IdentitySequence> of(Scripts scripts) {
        return ALL.stream().filter(sequence -> sequence.scripts.equals(scripts)).toList();
    }

    String grant(String user) {
        return grant(table + "_" + column + "_seq", user);
    }

    private static String grant(String sequence, String user) {
        return "grant select, update on sequence " + sequence + " to " + Sql.identifier(user) + ";";
    }

    /// Needs an open transaction, whose rollback does not undo the repair.
    ///
    /// @throws SQLException if the sequence is behind, and the user may not advance it
    void repair(Connection connection, String schema) throws SQLException {
        String rows = Sql.identifier(schema) + "." + table;
        List<String> found = Sql.texts(connection, NAME_AND_PRIVILEGE, rows, column);
        if (found.isEmpty()) {
            return;
        }
        String name = found.getFirst();
        if (!Boolean.parseBoolean(found.getLast())) {
            log.warn(
                    "cannot check whether a move of the database has reset a sequence. Let its owner run: {}",
                    grant(name, Sql.text(connection, "select current_user")));
            return;
        }
        // Without a lower bound, the search would step over all deleted rows that an old snapshot keeps.
        String bound =
                isSampled ? "limit " + SAMPLE_ROWS : "where " + column + " >= (select last_value from " + name + ")";
        String estimate = highest(schema, "(select * from " + rows + " " + bound + ") candidates");
        if (!Sql.text(connection, "select highest" + ifBehind(name, estimate)).isEmpty()) {
            advance(connection, name, rows, highest(schema, rows));
        }
    }

    /// An expression for the highest number in use. The cursor of a queue outlives its jobs, and hides lower numbers.
    private String highest(String schema, String rows) {
        String own = "(select max(" + column + ") from " + rows + ")";
        return table.equals("pando_entity_item")
                ? "greatest(%s, (select max(mark_nr) from %s.pando_entity_cursor))"
                        .formatted(own, Sql.identifier(schema))
                : own;
    }

    private void advance(Connection connection, String name, String rows, String highest) throws SQLException {
        try {
            // Another node may have repaired it first, and be drawing numbers.
            Sql.execute(connection, "lock table " + rows + " in share row exclusive mode");
            Sql.texts(connection, "select setval(?::text, highest)" + ifBehind(name, highest), name)
                    .forEach(last -> log.warn(
                            "the sequence {} was behind its rows, as after logical replication, and now continues"
                                    + " after {}",
                            name,
                            last));
        } catch (SQLException e) {
            throw new SQLException(
                    "the sequence " + name + " is behind its rows (" + SqlFailures.line(e)
                            + "). Stop all nodes, and let its owner run: select setval('" + name + "', " + highest
                            + ")",
                    e.getSQLState());
        }
    }

    private static String ifBehind(String sequence, String highest) {
        return " from (select %s as highest) stored, %s where highest >= last_value + is_called::int"
                .formatted(highest, sequence);
    }
}
