package dev.pando.sql.internal.jdbc;

import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// The SQL with which a migration on PostgreSQL takes its locks without stopping the running nodes.
///
/// While `alter table` waits for a table, as for the length of a backup, all later statements wait behind it. So it
/// waits for much less than a lease lasts, frees all its locks, and tries again later.
record MigrationLocks(Scripts scripts) {

    static final int ATTEMPTS = 12;
    static final int PAUSE_SECONDS = 1;

    private static final Pattern LOCKED_TABLE =
            Pattern.compile("(?:alter table|create (?:unique )?index (?:if not exists )?\\w+\\s+on) (\\w+)");

    /// A block of PL/pgSQL that precedes the scripts. Autovacuum gives way only to a wait of over a second, so that
    /// wait is for a lock mode that blocks no node.
    String prepare() {
        return """
            declare existing regclass; begin
                perform set_config('lock_timeout', '2s', true);
                for existing in %s loop
                    execute 'lock table ' || existing || ' in share update exclusive mode';
                end loop;
                perform set_config('lock_timeout', '200ms', true);
            end;
            """.formatted(tables());
    }

    /// A block of PL/pgSQL that fails, and names the sessions in the way.
    String giveUp() {
        return """
            declare blockers text; begin
                begin
                    select string_agg(distinct format('the session %%s (user %%s, application ''%%s'')',
                        pid, usename, application_name), ', ')
                    into blockers from pg_locks join pg_stat_activity using (pid)
                    where granted and datname = current_database() and pid <> pg_backend_pid()
                        and coalesce(xact_start < clock_timestamp() - interval '200 ms', true)
                        and relation in (%s);
                exception when insufficient_privilege then null;
                end;
                raise lock_not_available using message = 'the upgrade of Pando''s tables is blocked by '
                    || coalesce(blockers, 'another session') || '. Try again when that transaction or backup has ended';
            end;
            """.formatted(tables());
    }

    private String tables() {
        return scripts.names().stream()
                .flatMap(name -> LOCKED_TABLE.matcher(scripts.text(name)).results())
                .map(found -> found.group(1))
                .distinct()
                .collect(Collectors.joining(
                        ",",
                        "select id from unnest('{",
                        "}'::text[]) name, to_regclass(quote_ident(current_schema) || '.' || name) id where id"
                                + " is not null"));
    }
}
