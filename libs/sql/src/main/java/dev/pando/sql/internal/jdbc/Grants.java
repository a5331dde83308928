package dev.pando.sql.internal.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLNonTransientException;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The privileges that a PostgreSQL user needs to work with tables that another user owns.
public final class Grants {

    static final String INSUFFICIENT_PRIVILEGE = "42501";

    private static final Pattern CREATED =
            Pattern.compile("(?m)^create (?:or replace |unlogged )?(table|function) (?:if not exists )?(\\w+)");

    /// Leaves out what does not exist yet.
    private static final String MISSING = """
        select wanted.position from
            unnest(string_to_array(?, ';')) with ordinality wanted (need, position),
            split_part(need, '/', 1) type, split_part(need, '/', 2) name, split_part(need, '/', 3) privileges,
            pg_namespace n
        where n.nspname = ? and case type
            when 'function' then exists (
                select from pg_proc f
                where f.pronamespace = n.oid and f.proname = name and not has_function_privilege(f.oid, privileges))
            else exists (
                select from pg_class t, unnest(string_to_array(privileges, ', ')) privilege
                where t.relnamespace = n.oid and t.relname = name and not has_table_privilege(t.oid, privilege))
            end
        order by wanted.position
        """;

    /// @param type `table` or `function`. A node also works without privileges on an [IdentitySequence]
    private record Need(String type, String name, String privileges) {

        String grant(String prefix, String user) {
            return "grant " + privileges + " on " + type + " " + prefix + name + " to " + Sql.identifier(user) + ";";
        }
    }

    private Grants() {}

    /// The statements that grant a user all privileges on a group of tables in the current schema.
    public static List<String> statements(Scripts scripts, String user) {
        return Stream.concat(
                        needs(scripts).stream().map(need -> need.grant("", user)),
                        IdentitySequence.of(scripts).stream().map(sequence -> sequence.grant(user)))
                .toList();
    }

    /// Checks the privileges of the connection's user.
    ///
    /// @throws SQLException that has the statements which grant the missing ones
    static void require(Connection connection, String schema, Scripts scripts) throws SQLException {
        List<Need> needs = needs(scripts);
        String wanted = needs.stream()
                .map(need -> String.join("/", need.type(), need.name(), need.privileges()))
                .collect(Collectors.joining(";"));
        List<String> missing = Sql.texts(connection, MISSING, wanted, schema);
        if (!missing.isEmpty()) {
            String user = Sql.text(connection, "select current_user");
            String grants = missing.stream()
                    .map(position ->
                            needs.get(Integer.parseInt(position) - 1).grant(Sql.identifier(schema) + ".", user))
                    .collect(Collectors.joining(" "));
            throw new SQLNonTransientException(
                    "the user '" + user + "' lacks a permission on Pando's tables. Let their owner run: " + grants
                            + " The command 'pando schema --grant-to USER' prints all grants",
                    INSUFFICIENT_PRIVILEGE);
        }
    }

    private static List<Need> needs(Scripts scripts) {
        Stream<Need> created = scripts.names().stream()
                .flatMap(name -> CREATED.matcher(scripts.text(name)).results())
                .map(found -> new Need(
                        found.group(1),
                        found.group(2),
                        found.group(1).equals("table") ? "select, insert, update, delete" : "execute"));
        return Stream.concat(Stream.of(new Need("table", scripts.history(), "select")), created)
                .distinct()
                .toList();
    }
}
