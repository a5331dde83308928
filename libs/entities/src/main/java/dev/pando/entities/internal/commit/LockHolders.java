package dev.pando.entities.internal.commit;

import dev.pando.sql.internal.locks.LockWait;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The running transactions for which this node's writes have waited. All [LockTurn]s share it. Thread-safe.
final class LockHolders {

    private final Map<String, Long> firstSeenNanos = new HashMap<>();
    private final Map<String, String> locksByKind = new HashMap<>();
    private final Map<String, BlockingBudget> budgetsByKind = new HashMap<>();

    /// Notes an observation, and returns for how long its oldest holder has been known.
    synchronized Duration observe(String kind, LockWait wait, long nanos) {
        if (wait.equals(LockWait.UNKNOWN)) {
            return Duration.ZERO;
        }
        locksByKind.put(kind, wait.lock());
        firstSeenNanos.keySet().retainAll(wait.running());
        long age = 0;
        for (String holder : wait.holders()) {
            age = Math.max(age, nanos - firstSeenNanos.computeIfAbsent(holder, _ -> nanos));
        }
        return Duration.ofNanos(age);
    }

    /// Whether there were holders, and an observation has since shown that all have ended.
    synchronized boolean haveEnded(List<String> holders) {
        return !holders.isEmpty() && holders.stream().noneMatch(firstSeenNanos::containsKey);
    }

    synchronized BlockingBudget budgetOf(String kind, long nanos) {
        return budgetsByKind.computeIfAbsent(kind, _ -> new BlockingBudget(nanos));
    }

    synchronized Optional<String> lastLockOf(String kind) {
        return Optional.ofNullable(locksByKind.get(kind));
    }
}
