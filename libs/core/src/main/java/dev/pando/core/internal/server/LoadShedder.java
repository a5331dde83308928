package dev.pando.core.internal.server;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;

/// Decides which calls an overloaded worker refuses. A pure state machine; the caller passes the time.
///
/// **Problem.** Above its capacity, a FIFO mailbox grows until its oldest call is about to expire. The worker
/// then applies call after call, and each answer comes too late.
///
/// **Approach.** A worker gets a shedder once a call has expired in its mailbox. It then times its handler for
/// each type of message, and refuses a call that has less time left. The answer also needs time to reach the
/// caller, which the worker cannot measure. So a margin grows with each lost call, until the mailbox is empty.
///
/// **Invariant.** A call that has not waited is never refused, so an outdated estimate corrects itself.
public final class LoadShedder {

    /// An overload is over after this time without an expired or refused call.
    private static final Duration RECOVERY_TIME = Duration.ofMinutes(1);

    /// Each lost call adds a thousandth of the timeout to the margin, up to a tenth.
    private static final int MARGIN_PERMILLE_MAX = 100;

    private static final int SAMPLES = 8;

    /// The time that a caller gives one attempt of a call.
    public record Budget(long deadlineNanos, long timeoutNanos) {}

    private final Map<Class<?>, Deque<Long>> recentNanos = new HashMap<>();
    private long overloadedNanos;
    private int marginPermille;

    /// Notes a call that has expired or was refused.
    ///
    /// @param isLost whether its caller will not try again
    public void missed(boolean isLost, long nowNanos) {
        overloadedNanos = nowNanos;
        if (isLost && marginPermille < MARGIN_PERMILLE_MAX) {
            marginPermille++;
        }
    }

    /// Whether the answer to a call would come too late.
    ///
    /// @param lastNanos the deadline of the caller's last attempt
    public boolean refuses(Class<?> type, Budget attempt, long lastNanos, long nowNanos) {
        long needed = estimateNanos(type) + attempt.timeoutNanos() / 1_000 * marginPermille;
        long retryNanos = Math.max(0, lastNanos - attempt.deadlineNanos());
        // A slow handler may outlast the attempt, because the next one fetches its answer.
        long extension = needed > attempt.timeoutNanos() / 2 ? retryNanos : 0;
        long left = attempt.deadlineNanos() - nowNanos + extension;
        long whole = attempt.timeoutNanos() + extension;
        boolean refuses = left <= needed && needed < whole - whole / 10;
        if (refuses) {
            missed(retryNanos <= needed, nowNanos);
        }
        return refuses;
    }

    /// The second longest of the recent times, so that one outlier refuses nothing.
    private long estimateNanos(Class<?> type) {
        Deque<Long> recent = recentNanos.get(type);
        return recent == null
                ? 0
                : recent.stream()
                        .sorted(Comparator.reverseOrder())
                        .skip(1)
                        .findFirst()
                        .orElse(0L);
    }

    /// Notes the time of a handler, and how many messages wait after it.
    public void handled(Class<?> type, long nanos, int waiting) {
        Deque<Long> recent = recentNanos.computeIfAbsent(type, _ -> new ArrayDeque<>(SAMPLES));
        if (recent.size() == SAMPLES) {
            recent.removeFirst();
        }
        recent.addLast(nanos);
        if (waiting == 0) {
            marginPermille = 0;
        }
    }

    public boolean hasRecovered(long nowNanos) {
        return nowNanos - overloadedNanos > RECOVERY_TIME.toNanos();
    }
}
