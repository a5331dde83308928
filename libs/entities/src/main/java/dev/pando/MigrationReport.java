package dev.pando;

import java.util.List;

/// The result of [Pando#migrate].
///
/// @param states how many it has rewritten
/// @param items how many messages, timers, jobs, actions and dead letters it has rewritten
/// @param obsoleteMigrations those that the next build can delete, each named by its former type. A migration of
///     answers is not among them: it can go once the idempotency keys from before its deploy have expired
/// @since 0.5
public record MigrationReport(long states, long items, List<String> obsoleteMigrations) {

    public MigrationReport {
        obsoleteMigrations = List.copyOf(obsoleteMigrations);
    }
}
