package dev.pando.proof.chaos.testbed;

/// A known bug that `--plant` injects into one node, to prove that the checks catch it.
public enum InjectedBug implements Choice {
    NONE,
    /// Once it has lost a node, it ends each session that begins again.
    DROP_SESSIONS,
    /// Once it has lost a node, it sends it no message any more, and says that it did.
    DROP_SIGNALS,
    /// Some claims that were refused are taken for granted ones.
    HOLD_UNGRANTED,
    /// Some processes that were granted a name are not known to hold it.
    FORGET_GRANT,
    /// Processes that are told that they have lost their name go on, and do not write it down.
    SWALLOW_CONFLICT,
    /// Each loser is told twice.
    TELL_TWICE,
    /// Some values are not changed, though the node says that they are.
    SKIP_UPDATE,
    /// A listener leaves some notices out.
    MISS_NOTICES,
    /// Some children that are told that another copy stays go on.
    KEEP_LOSER,
    /// A node takes over no child of a node that is lost.
    FORGET_ORPHANS,
    /// A node finds some children where they do not run.
    LIE,
    /// Children begin anew when a node comes back.
    RESET_STATE,
    /// Some children that are terminated go on.
    OUTLIVE_END,
    /// Children drop the states of copies that stand back.
    FORGET_COPIES,
    /// Two voters have lost their logs when they are started again.
    FORGET_LOG,
    /// Another process does what a holder does, and goes on when the lease is over.
    IGNORE_LEASE,
    /// Nodes that do not vote answer reads with what they have heard.
    STALE_READ,
    /// The sink does not look at tokens.
    FORGET_FENCE,
    /// The service answers before it has recorded the donation.
    ANSWER_EARLY,
    /// The database says that it has committed what is not in its file yet.
    COMMIT_LATE,
    /// The service does not know a donation again that was sent before.
    FORGET_KEY;

    private static final int PLANTED = 2;

    /// Whether it is built into this node.
    boolean isIn(int node) {
        return switch (this) {
            // All have to expect the same of a lease; and any node can be one that loses it.
            case FORGET_LOG, IGNORE_LEASE -> true;
            case STALE_READ -> node > NodeSettings.FOUNDERS;
            default -> node == PLANTED;
        };
    }
}
