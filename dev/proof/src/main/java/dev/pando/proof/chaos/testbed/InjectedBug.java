package dev.pando.proof.chaos.testbed;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// A known bug that `--inject` adds to a node, to prove that the checks find it.
public enum InjectedBug implements Choice {
    NONE,
    /// Once it has lost a node, it ends each session that begins again.
    DROP_SESSIONS("network"),
    /// Once it has lost a node, it sends it no message any more, and says that it did.
    DROP_SIGNALS("network"),
    /// Some claims that were refused are taken for granted ones.
    HOLD_UNGRANTED("registry"),
    /// Some processes that were granted a name are not known to hold it.
    FORGET_GRANT("registry", "scale"),
    /// Processes ignore the exit signal of a conflict.
    SWALLOW_CONFLICT("registry"),
    /// Each loser gets two exit signals.
    TELL_TWICE("registry", "horde"),
    /// Some values are not changed, though the node says that they are.
    SKIP_UPDATE("registry"),
    /// A listener leaves some notices out.
    MISS_NOTICES("registry"),
    /// Some children keep running after they lost a conflict.
    KEEP_LOSER("horde"),
    /// A node takes over no child of a node that is lost.
    FORGET_ORPHANS("horde"),
    /// A node finds some children where they do not run.
    LIE("horde"),
    /// Children begin anew when a node comes back.
    RESET_STATE("horde"),
    /// Some children that are terminated go on.
    OUTLIVE_END("horde"),
    /// Children drop the states of copies that stand back.
    FORGET_COPIES("horde"),
    /// Two voters have lost their logs when they are started again.
    FORGET_LOG("global"),
    /// Another process does what a holder does, and goes on when the lease is over.
    IGNORE_LEASE("global"),
    /// Nodes answer reads with what they have heard; in `global`, those that do not vote.
    STALE_READ("global", "entities"),
    /// The fence ignores tokens.
    FORGET_FENCE("global"),
    /// Placement keeps children in their region, but their supervisor has no scope.
    NO_SCOPE("regions"),
    /// The service answers before it has recorded the donation.
    ANSWER_EARLY("donations"),
    /// The database says that it has committed what is not in its file yet.
    COMMIT_LATE("donations", "durable"),
    /// The nodes ignore idempotency keys.
    FORGET_KEY("donations", "entities"),
    /// Handlers write their rows on a connection of their own.
    WRITE_IN_HANDLER("entities"),
    /// The application commits the message of an outbox before its own row.
    SEND_EARLY("entities"),
    /// A killed node has lost its journal when it restarts.
    LOSE_JOURNAL("donations");

    private static final int AFFECTED_NODE = 2;

    @SuppressWarnings("ImmutableEnumChecker") // Set.of is immutable
    private final Set<String> scenarios;

    InjectedBug(String... scenarios) {
        this.scenarios = Set.of(scenarios);
    }

    /// The bugs that the scenario of this name has to find.
    static List<InjectedBug> of(String scenario) {
        return Stream.of(values())
                .filter(bug -> bug.scenarios.contains(scenario))
                .toList();
    }

    /// Whether it is built into this node.
    boolean isIn(int node) {
        return switch (this) {
            // All have to expect the same of a lease; and any node can be one that loses it.
            case FORGET_LOG, IGNORE_LEASE -> true;
            case STALE_READ -> node > NodeSettings.FOUNDERS;
            default -> node == AFFECTED_NODE;
        };
    }
}
