package dev.pando.proof.chaos.donations;

import dev.pando.proof.chaos.testbed.Choice;

/// The faults of `pando chaos donations`.
enum DonationsFault implements Choice {
    /// A node is killed, and started again.
    KILL,
    /// A node shuts down gracefully, and restarts.
    STOP,
    /// A rolling restart of all nodes.
    ROLL,
    /// A node is cut off from the other nodes; clients and database reach it.
    CUT,
    /// A node is cut off from the database.
    CUT_LEDGER,
    /// A node is cut off from the clients.
    CUT_CLIENTS,
    /// The database is killed, and started again.
    KILL_LEDGER,
    /// The database shuts down gracefully, and restarts.
    STOP_LEDGER
}
