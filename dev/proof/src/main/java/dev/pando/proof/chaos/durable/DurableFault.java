package dev.pando.proof.chaos.durable;

import java.util.Locale;

/// The faults of `pando chaos durable`.
enum DurableFault {
    /// SIGKILL for a node, which then starts again.
    KILL_NODE,
    /// SIGKILL for the primary, which then starts again.
    KILL_DATABASE,
    /// SIGSTOP for a node that has written rows and not yet committed them.
    STOP_NODE,
    /// The primary is lost for good, and its synchronous standby is promoted.
    PROMOTE_STANDBY,
    /// SIGKILL for PgBouncer, which then starts again.
    KILL_PGBOUNCER;

    /// The name on the command line.
    String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
