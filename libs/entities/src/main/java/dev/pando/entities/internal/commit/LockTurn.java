package dev.pando.entities.internal.commit;

import dev.pando.sql.internal.locks.LockWait;
import dev.pando.sql.internal.locks.LockWaitPolicy;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/// One turn of [BlockedWrites] in the queue of a lock. It ends early if it delays others in vain. Thread-safe.
///
/// A short look cannot distinguish a slow holder from one that never ends, so a first turn gives way soon. If
/// that holder has ended by a later turn, the lock is busy and not stuck, and that turn keeps its place. It
/// then blocks others only within the [BlockingBudget].
final class LockTurn implements LockWaitPolicy {

    /// How long the queue may stand still while followers wait, or if the locks are hidden.
    private static final Duration STANDSTILL_TIMEOUT = Duration.ofSeconds(3);

    /// Only one connection waits for a holder of this age.
    private static final Duration SLOW_HOLDER_AGE = Duration.ofSeconds(4);

    /// A holder of this age makes even a busy lock stuck. Otherwise each of its writes would spend a turn on it.
    private static final Duration STUCK_HOLDER_AGE = Duration.ofSeconds(7);

    /// How long a first turn may block others in a queue that moves, once the [BlockingBudget] is spent.
    private static final Duration SHORT_QUEUE_TIMEOUT = Duration.ofSeconds(1);

    /// The reason for an early end.
    enum GaveWay {
        TO_NOBODY,
        TO_OTHER_SESSIONS,
        TO_FOLLOWERS,
        TO_OTHER_TURNS,
        /// Its kind may no longer use its lane. That says nothing about its own lock.
        ON_RECALL
    }

    private final LockHolders known;
    private final String kind;
    private final boolean hasFollowers;
    private final boolean isOldest;
    private final List<List<String>> formerHolders;

    private Optional<List<String>> holders = Optional.empty();
    private long sinceNanos;
    private OptionalLong lastCheckNanos = OptionalLong.empty();

    /// It stays set, because a check can miss the sessions that retry with short lock timeouts.
    private boolean hasBlockedOthers;

    private Duration blockingTime = Duration.ZERO;
    private boolean isRecalled;
    private List<String> lastHolders = List.of();
    private boolean isIndirect;
    private GaveWay gaveWay = GaveWay.TO_NOBODY;

    /// @param isOldest whether it has the one connection that also waits for stuck locks
    LockTurn(LockHolders known, List<Submission> writes, boolean isOldest) {
        this.known = known;
        this.kind = writes.getFirst().kind();
        this.hasFollowers = writes.size() > 1;
        this.isOldest = isOldest;
        this.formerHolders = writes.stream().map(write -> write.lostTo).toList();
    }

    @Override
    public synchronized boolean givesUp(Optional<LockWait> wait, long nanos) {
        if (!holders.equals(wait.map(LockWait::holders))) {
            holders = wait.map(LockWait::holders);
            sinceNanos = nanos;
        }
        long formerCheckNanos = lastCheckNanos.orElse(nanos);
        lastCheckNanos = OptionalLong.of(nanos);
        if (wait.isEmpty()) {
            return false;
        }
        lastHolders = wait.get().holders();
        isIndirect = !lastHolders.isEmpty() && !wait.get().isDirect();
        if (hasBlockedOthers) {
            blockingTime = blockingTime.plusNanos(nanos - formerCheckNanos);
        }
        hasBlockedOthers |= wait.get().blocksOthers();
        Duration holderAge = known.observe(kind, wait.get(), nanos);
        BlockingBudget budget = known.budgetOf(kind, nanos);
        // An indirect wait may be behind a turn of another node or kind, whose share must not add to this one.
        if ((hasBlockedOthers || isIndirect) && holderAge.compareTo(STUCK_HOLDER_AGE) < 0) {
            budget.charge(formerCheckNanos, nanos, holderAge);
        }
        if (gaveWay == GaveWay.TO_NOBODY) {
            gaveWay = judge(wait.get(), holderAge, Duration.ofNanos(nanos - sinceNanos), budget.allowsBlocking(nanos));
        }
        return gaveWay != GaveWay.TO_NOBODY;
    }

    @Override
    public boolean isGuaranteed() {
        return isOldest;
    }

    @Override
    public synchronized void onPoolerExhausted() {
        gaveWay = GaveWay.TO_OTHER_SESSIONS;
    }

    private GaveWay judge(LockWait wait, Duration holderAge, Duration standstill, boolean mayBlock) {
        if (isRecalled) {
            return GaveWay.ON_RECALL;
        }
        boolean isFirstTurn = formerHolders.getFirst().isEmpty();
        if (!mayBlock && blockingTime.compareTo(isFirstTurn ? SHORT_QUEUE_TIMEOUT : Duration.ZERO) > 0) {
            return GaveWay.TO_OTHER_SESSIONS;
        }
        boolean isBusy = !wait.holders().isEmpty()
                && holderAge.compareTo(STUCK_HOLDER_AGE) < 0
                && formerHolders.stream().anyMatch(known::haveEnded);
        if (isBusy && (mayBlock || !hasBlockedOthers)) {
            return GaveWay.TO_NOBODY;
        }
        boolean isSurplus = !isOldest && !hasFollowers && wait.isDirect() && holderAge.compareTo(SLOW_HOLDER_AGE) >= 0;
        boolean hasTimedOut = standstill.compareTo(STANDSTILL_TIMEOUT) >= 0;
        if ((hasBlockedOthers && (standstill.isPositive() || isSurplus))
                || (hasTimedOut && wait.equals(LockWait.UNKNOWN))) {
            return GaveWay.TO_OTHER_SESSIONS;
        }
        if (hasFollowers && hasTimedOut) {
            return GaveWay.TO_FOLLOWERS;
        }
        return isSurplus ? GaveWay.TO_OTHER_TURNS : GaveWay.TO_NOBODY;
    }

    /// Ends the turn at its next check, if it belongs to a kind and still waits.
    synchronized void recall(String throttledKind) {
        isRecalled |= kind.equals(throttledKind);
    }

    /// Whether its last check has found it waiting for a lock.
    synchronized boolean isWaiting() {
        return holders.isPresent();
    }

    /// Whether it has last waited behind a transaction that waited for another lock.
    synchronized boolean wasIndirect() {
        return isIndirect;
    }

    synchronized GaveWay gaveWay() {
        return gaveWay;
    }

    /// The transactions for which it has waited last; none if they are unknown.
    synchronized List<String> lastHolders() {
        return lastHolders;
    }
}
