package dev.pando.proof.chaos.grants;

import dev.pando.proof.chaos.testbed.Choice;

/// The faults of `pando chaos global`.
enum GrantsFault implements Choice {
    /// The voter that leads is killed, and started again.
    KILL_LEADER,
    /// The voter that leads is cut off from all others.
    CUT_LEADER,
    /// One voter and one node that does not vote are cut off from all others.
    SPLIT,
    /// Two voters do not hear each other, one of them the leader; all others hear both.
    RING,
    /// The process of the voter that leads is stopped for longer than a lease.
    STOP_LEADER,
    /// The process of a node that does not vote is stopped for longer than a lease.
    STOP_HOLDER,
    /// The times of day of all nodes are up to an hour ahead or behind.
    SKEW,
    /// A node becomes a voter, and then another one is none any more.
    REPLACE_VOTER,
    /// All voters are killed at once, and started again.
    RESTART_VOTERS
}
