package dev.pando.core.internal.server;

import dev.pando.core.ExitReason;
import java.time.Duration;
import java.util.ArrayDeque;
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
/// caller, which the worker cannot measure. So a margin grows with each lost call, until the worker is idle.
///
/// **Invariant.** A call to an idle worker has no [Budget] and is never refused, and samples expire. So an
/// outdated estimate corrects itself.
public final class LoadShedder {

    /// An overload is over after this time without an expired or refused call.
    private static final Duration RECOVERY_TIME = Duration.ofMinutes(1);

    /// It is also over once the worker has been idle for this time plus that of two calls.
    private static final Duration IDLE_TIME = Duration.ofSeconds(1);

    /// Above the round trip between any two regions.
    private static final Duration MARGIN_MAX = Duration.ofMillis(500);

    /// A lost call adds this fraction of its timeout to the margin.
    private static final int MARGIN_STEPS = 500;

    private static final Duration SAMPLE_RETENTION = Duration.ofSeconds(10);
    private static final int SAMPLES_MIN = 4;
    private static final int SAMPLES_MAX = 8;

    /// The time that a caller gives one attempt of a call.
    ///
    /// @param retryNanos for how long after the deadline the caller tries again
    public record Budget(long deadlineNanos, long timeoutNanos, long retryNanos) {

        /// Tells an expired call from a cancelled one. A remote caller's timeout can arrive a little early.
        public boolean isSpent(long nowNanos) {
            return deadlineNanos - nowNanos < timeoutNanos / 10;
        }
    }

    private record Sample(long nanos, long endNanos) {}

    private final Map<Class<?>, Deque<Sample>> samples = new HashMap<>();
    private long missedNanos;
    private long idleUntilNanos;
    private long marginNanos;

    public LoadShedder(long nowNanos) {
        missedNanos = nowNanos;
        idleUntilNanos = nowNanos + IDLE_TIME.toNanos();
    }

    /// The failure of a refused call.
    public static ExitReason refusal(String worker) {
        return new ExitReason.Overloaded(
                "worker " + worker + " is overloaded and cannot answer in time; it has not handled the call", 0);
    }

    /// Whether a worker has failed a call with a [#refusal]. Each other `Overloaded` from a worker names a limit.
    public static boolean isRefusal(ExitReason failure) {
        return failure instanceof ExitReason.Overloaded overloaded && overloaded.mailboxMax() == 0;
    }

    /// Notes a call that has expired or was refused.
    public void missed(Budget call, long nowNanos) {
        missedNanos = nowNanos;
        if (call.retryNanos() < call.timeoutNanos()) {
            marginNanos = Math.min(marginNanos + call.timeoutNanos() / MARGIN_STEPS, MARGIN_MAX.toNanos());
        }
    }

    /// Whether the answer to a call would come too late.
    public boolean isTooLate(Class<?> type, Budget call, long nowNanos) {
        long estimate = estimateNanos(type, nowNanos);
        // A slow handler may outlast the attempt, because the next one fetches its answer.
        long extension = estimate > call.timeoutNanos() / 2 ? call.retryNanos() : 0;
        return call.deadlineNanos() - nowNanos + extension <= estimate + Math.min(marginNanos, call.timeoutNanos() / 3);
    }

    /// The median, so that a few slow calls refuse no quick ones.
    private long estimateNanos(Class<?> type, long nowNanos) {
        Deque<Sample> recent = samples.get(type);
        if (recent == null || recent.size() < SAMPLES_MIN) {
            return 0;
        }
        if (nowNanos - recent.getLast().endNanos() > SAMPLE_RETENTION.toNanos()) {
            samples.remove(type);
            return 0;
        }
        return recent.stream().mapToLong(Sample::nanos).sorted().toArray()[(recent.size() - 1) / 2];
    }

    public void handled(Class<?> type, long startNanos, long nowNanos) {
        Deque<Sample> recent = samples.computeIfAbsent(type, _ -> new ArrayDeque<>(SAMPLES_MAX));
        if (recent.size() == SAMPLES_MAX) {
            recent.removeFirst();
        }
        recent.addLast(new Sample(nowNanos - startNanos, nowNanos));
        idleUntilNanos = nowNanos + IDLE_TIME.toNanos() + 2 * (nowNanos - startNanos);
    }

    /// Notes the next call, and returns whether the overload is over.
    public boolean recovers(boolean wasIdle, long nowNanos) {
        if (wasIdle) {
            marginNanos = 0;
        }
        return (wasIdle && nowNanos - idleUntilNanos > 0) || nowNanos - missedNanos > RECOVERY_TIME.toNanos();
    }
}
