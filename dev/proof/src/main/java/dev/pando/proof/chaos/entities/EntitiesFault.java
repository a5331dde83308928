package dev.pando.proof.chaos.entities;

import dev.pando.proof.chaos.testbed.Choice;

/// The faults of `pando chaos entities`.
enum EntitiesFault implements Choice {
    /// SIGKILL for a node, which then starts again.
    KILL_NODE,
    /// SIGSTOP for a node, until the others have taken over.
    STOP_NODE,
    /// SIGSTOP for a node, for about as long as its lease lasts.
    PAUSE_NODE,
    /// SIGTERM for a node, which then starts again.
    RESTART_NODE,
    /// SIGTERM for each node in turn, as in a rolling upgrade.
    ROLLING_RESTART,
    /// A node loses the other nodes, and still reaches the database.
    PARTITION_NODES,
    /// A node loses the database, and still reaches the other nodes.
    PARTITION_DATABASE,
    /// A node loses the other nodes and the database.
    ISOLATE_NODE,
    /// The database ends sessions between their commit and its answer.
    LOSE_ANSWERS,
    /// SIGKILL for the primary, which then starts again.
    KILL_DATABASE,
    /// The primary is lost for good, and its synchronous standby is promoted.
    PROMOTE_STANDBY;

    boolean hitsNode() {
        return this != ROLLING_RESTART && this != LOSE_ANSWERS && this != KILL_DATABASE && this != PROMOTE_STANDBY;
    }
}
