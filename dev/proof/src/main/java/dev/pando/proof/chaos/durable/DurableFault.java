package dev.pando.proof.chaos.durable;

import dev.pando.proof.chaos.testbed.Choice;

/// The faults of `pando chaos durable`.
enum DurableFault implements Choice {
    /// SIGKILL for a node, which then starts again.
    KILL_NODE,
    /// SIGKILL for the primary, which then starts again.
    KILL_DATABASE,
    /// SIGSTOP for a node that has written rows and not yet committed them.
    STOP_NODE,
    /// The primary is lost for good, and its synchronous standby is promoted.
    PROMOTE_STANDBY,
    /// SIGKILL for PgBouncer, which then starts again.
    KILL_PGBOUNCER
}
