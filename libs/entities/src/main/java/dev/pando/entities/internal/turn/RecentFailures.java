package dev.pando.entities.internal.turn;

import dev.pando.sql.internal.entities.Item;
import dev.pando.sql.internal.entities.Operation;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/// What an entity remembers of its failures, and of an unfinished erasure, from one turn to the next.
final class RecentFailures {

    /// More than the handlers whose results share one commit.
    private static final int ISOLATED_RUNS = 2048;

    private static final int LARGE_COMMIT_ATTEMPTS = 3;

    /// The handler that has ended a JVM is among those of the first inbox that the successor loads.
    private static final int SUSPECTED_ITEMS_MAX = 2 * Operation.Load.ITEMS_MAX;

    private record Retry(Item message, Instant at) {}

    private final List<Retry> retries = new ArrayList<>();
    private int isolatedRunsLeft;
    private int failedLargeCommits;
    private int suspectedItems;
    private OptionalLong inboxHeldUntil = OptionalLong.empty();

    void holdInbox(long untilNanos) {
        inboxHeldUntil = OptionalLong.of(untilNanos);
    }

    void releaseInbox() {
        inboxHeldUntil = OptionalLong.empty();
    }

    boolean holdsInbox(long nowNanos) {
        if (inboxHeldUntil.isPresent() && nowNanos - inboxHeldUntil.getAsLong() >= 0) {
            releaseInbox();
        }
        return inboxHeldUntil.isPresent();
    }

    /// Makes the timers that follow a failed message wait for its retry.
    void awaitRetry(Item message, Instant at) {
        retries.add(new Retry(message, at));
    }

    /// Forgets the retries that a load at this time finds in the inbox.
    void loading(Instant now) {
        retries.removeIf(retry -> !retry.at().isAfter(now));
    }

    boolean holdsBack(Item timer) {
        return retries.stream().anyMatch(retry -> InboxOrder.precedes(retry.message(), timer));
    }

    boolean holdsTimersBack() {
        return !retries.isEmpty();
    }

    /// After a commit has failed for what it contains, each handler gets a commit of its own, to find the cause.
    void isolate() {
        isolatedRunsLeft = ISOLATED_RUNS;
    }

    boolean isIsolated() {
        return isolatedRunsLeft > 0;
    }

    void isolatedRunEnded() {
        isolatedRunsLeft = Math.max(isolatedRunsLeft - 1, 0);
    }

    void largeCommitEnded(boolean succeeded) {
        failedLargeCommits = succeeded ? 0 : failedLargeCommits + 1;
    }

    /// Whether the next large commit should not be tried. That ends the series of failures.
    boolean giveUpLargeCommit() {
        boolean givesUp = failedLargeCommits >= LARGE_COMMIT_ATTEMPTS;
        failedLargeCommits = givesUp ? 0 : failedLargeCommits;
        return givesUp;
    }

    /// Counts an item that was stored before a takeover, and returns whether it may have caused that.
    boolean suspect(Item item) {
        return item.attempts() > 0 || suspectedItems++ < SUSPECTED_ITEMS_MAX;
    }

    /// Returns whether nothing is left to remember.
    boolean becomeIdle() {
        suspectedItems = 0;
        return retries.isEmpty() && isolatedRunsLeft == 0 && inboxHeldUntil.isEmpty();
    }
}
