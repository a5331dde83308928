package dev.pando.sql.internal.jdbc;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLNonTransientException;
import java.sql.Statement;
import java.util.List;
import java.util.Optional;

/// Says that the entities of a SQLite file now live in another database. This is the stored format "moved 1".
///
/// Triggers refuse all writes while the marker's row exists, which also stops nodes of earlier releases.
///
/// @param id random. The target has it too, once the copy has committed
/// @param isConfirmed false while the outcome of that commit is unknown
public record MoveMarker(String id, String target, boolean isConfirmed) {

    public static final String TABLE = "pando_moved";

    public static Optional<MoveMarker> read(Connection sqlite) throws SQLException {
        if (Sql.texts(sqlite, "select name from sqlite_master where name = ?", TABLE)
                .isEmpty()) {
            return Optional.empty();
        }
        try (Statement statement = sqlite.createStatement();
                ResultSet row = statement.executeQuery("select id, target, confirmed from pando_moved")) {
            return row.next()
                    ? Optional.of(new MoveMarker(row.getString(1), row.getString(2), row.getBoolean(3)))
                    : Optional.empty();
        }
    }

    public static void requireNone(Connection sqlite) throws SQLException {
        Optional<MoveMarker> marker = read(sqlite);
        if (marker.isPresent()) {
            throw marker.get().refusal(sqlite);
        }
    }

    /// Commits the marker, with the triggers of these tables.
    public void write(Connection sqlite, List<String> tables) throws SQLException {
        Sql.execute(sqlite, "begin");
        Sql.execute(
                sqlite,
                "create table if not exists pando_moved (id text primary key, target text not null, confirmed integer"
                        + " not null) strict");
        for (String table : tables) {
            for (String change : List.of("insert", "update", "delete")) {
                Sql.execute(sqlite, """
                    create trigger if not exists %1$s_moved_%2$s before %2$s on %1$s
                    when exists (select 1 from pando_moved)
                    begin select raise(abort, 'these entities have moved to PostgreSQL, see the table pando_moved'); end
                    """.formatted(table, change));
            }
        }
        try (PreparedStatement insert = sqlite.prepareStatement("replace into pando_moved values (?, ?, ?)")) {
            insert.setString(1, id);
            insert.setString(2, target);
            insert.setBoolean(3, isConfirmed);
            insert.executeUpdate();
        }
        Sql.execute(sqlite, "commit");
    }

    public SQLException refusal(Connection sqlite) throws SQLException {
        String state = isConfirmed
                ? " have moved to " + target + ". Use that database"
                : " are being moved to " + target + ". Repeat that 'pando entities copy'";
        return new SQLNonTransientException(
                "the entities of " + new SqliteLocks(sqlite).file() + state
                        + ". To use the file again, drop that copy, so that no job runs in both, and run this in the"
                        + " file: delete from "
                        + TABLE,
                SqliteLocks.NO_DATABASE);
    }
}
