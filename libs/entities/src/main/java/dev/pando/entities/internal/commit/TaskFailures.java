package dev.pando.entities.internal.commit;

import dev.pando.core.internal.LogLimiter;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/// Notices that a periodic task keeps failing. Thread-safe.
public final class TaskFailures {

    /// Tasks also fail for a moment in each restart of the database.
    private static final Duration TOLERANCE = Duration.ofSeconds(5);

    private static final int FAILURES_MIN = 3;

    /// Longer than the period of each task.
    private static final Duration MEMORY = Duration.ofSeconds(90);

    private static final Duration WARNING_INTERVAL = Duration.ofMinutes(1);

    private record Streak(long firstNanos, long lastNanos, long failures, LogLimiter warnings) {}

    private final Map<String, Streak> streaks = new HashMap<>();

    /// Returns whether to warn of this failure.
    synchronized boolean failed(String task, long nowNanos) {
        Streak before = streaks.get(task);
        Streak streak = before == null || nowNanos - before.lastNanos() > MEMORY.toNanos()
                ? new Streak(nowNanos, nowNanos, 1, new LogLimiter(WARNING_INTERVAL))
                : new Streak(before.firstNanos(), nowNanos, before.failures() + 1, before.warnings());
        streaks.put(task, streak);
        return streak.failures() >= FAILURES_MIN
                && nowNanos - streak.firstNanos() >= TOLERANCE.toNanos()
                && streak.warnings().tryAcquire(nowNanos);
    }
}
