package dev.pando.proof.chaos.donations;

import dev.pando.proof.chaos.testbed.Choice;
import java.util.List;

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
    STOP_LEDGER,
    /// All nodes lose each other and the database in a black hole, and one is killed meanwhile.
    SPLIT,
    /// As [#SPLIT], but connections are reset and refused.
    SPLIT_REFUSED,
    /// One node loses the others and the database in a black hole, and is killed meanwhile.
    ISOLATE,
    /// As [#ISOLATE], but connections are reset and refused.
    ISOLATE_REFUSED,
    /// An isolated node is killed after the heal, while it replays its journal.
    KILL_REPLAY;

    /// The default without `--split`.
    static final List<DonationsFault> WITHOUT_JOURNALS =
            List.of(KILL, STOP, ROLL, CUT, CUT_LEDGER, CUT_CLIENTS, KILL_LEDGER, STOP_LEDGER);

    /// The default with `--split`.
    static final List<DonationsFault> WITH_JOURNALS =
            List.of(SPLIT, SPLIT_REFUSED, ISOLATE, ISOLATE_REFUSED, KILL_REPLAY, KILL_LEDGER);

    boolean refuses() {
        return this == SPLIT_REFUSED || this == ISOLATE_REFUSED;
    }
}
