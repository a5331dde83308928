package dev.pando.proof.chaos.donations;

import dev.pando.proof.chaos.testbed.Choice;

/// What can happen to a service that takes donations.
enum DonationsFault implements Choice {
    /// A node is killed, and started again.
    KILL,
    /// A node stops in order, and is started again.
    STOP,
    /// All nodes stop in order and are started again, one by one.
    ROLL,
    /// A node is cut off from the other nodes; clients and database reach it.
    CUT,
    /// A node is cut off from the database.
    CUT_LEDGER,
    /// A node is cut off from the clients.
    CUT_CLIENTS,
    /// The database is killed, and started again.
    KILL_LEDGER,
    /// The database stops in order, and is started again.
    STOP_LEDGER
}
