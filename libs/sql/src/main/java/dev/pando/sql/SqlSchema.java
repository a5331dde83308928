package dev.pando.sql;

import dev.pando.sql.internal.jdbc.Grants;
import dev.pando.sql.internal.jdbc.ManualMigration;
import dev.pando.sql.internal.jdbc.Scripts;
import java.util.List;
import java.util.stream.Collectors;

/// The SQL of Pando's tables on PostgreSQL, for teams whose applications may not change the schema.
///
/// ```java
/// IO.println(SqlSchema.entities().migrationSql() + SqlSchema.entities().grantSql("shop"));
/// ```
///
/// The owner of the schema applies both before the first start, and before each upgrade of Pando. They act on the first
/// schema of the search path, and applying them again changes nothing. They neither begin nor commit a transaction, so
/// they can be a script of the application's own migration tool. A node that finds the tables up to date runs no DDL.
///
/// The text changes between releases. The command `pando schema` prints it.
public final class SqlSchema {

    private final List<Scripts> groups;

    private SqlSchema(List<Scripts> groups) {
        this.groups = groups;
    }

    /// The tables of entities, of a [DatabaseCluster] and of a [SqlLeaseStore]. Their names begin with `pando_`.
    public static SqlSchema entities() {
        return new SqlSchema(Scripts.OF_ENTITY_NODES);
    }

    /// The tables of a [SqlStateStore] and of [DurableTimers]. Their names begin with `durable_`.
    public static SqlSchema durableServers() {
        return new SqlSchema(List.of(Scripts.DURABLE));
    }

    /// The statements that create the tables, or bring those of an earlier release up to date.
    public String migrationSql() {
        return groups.stream().map(group -> new ManualMigration(group).sql()).collect(Collectors.joining("\n"));
    }

    /// The statements that let another user than the owner work with the tables. That user also needs `usage` on the
    /// schema, which everybody has on `public`.
    ///
    /// @param user case-sensitive
    /// @throws IllegalArgumentException if the name is blank
    public String grantSql(String user) {
        if (user.isBlank()) {
            throw new IllegalArgumentException("the user is blank: give the name with which the application connects");
        }
        // One statement, because the transaction of an upgrade may have locked the tables of running nodes.
        return groups.stream()
                .flatMap(group -> Grants.statements(group, user).stream())
                .collect(Collectors.joining("\n", "do $grants$ begin\n", "\nend $grants$;\n"));
    }
}
