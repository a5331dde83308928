package dev.pando.horde.internal;

import dev.pando.core.ExitException;
import dev.pando.core.ExitReason;
import dev.pando.core.Node;
import dev.pando.core.Self;
import java.time.Duration;
import java.util.function.Function;
import java.util.function.Predicate;

/// Does something again and again until it succeeds, fails for a reason that is a matter of the
/// request, the time is up, or the calling thread is interrupted. The pauses double, with jitter.
///
/// @param each how long one try may take
public record Retry(Node node, Duration each, Predicate<ExitReason> retried) {

    private static final Duration EACH = Duration.ofSeconds(5);
    private static final Duration PAUSE_MIN = Duration.ofMillis(5);
    private static final int DOUBLINGS_MAX = 6;

    public Retry {
        if (!each.isPositive()) {
            throw new IllegalArgumentException("a try of " + each + ": give a time above 0");
        }
    }

    /// Until when one try has to be done.
    ///
    /// @param lastNanos until when the last one has to be done
    public record Deadline(Node node, long nanos, long lastNanos) {

        Deadline(Node node, long nanos) {
            this(node, nanos, nanos);
        }

        public Duration left() {
            return until(nanos);
        }

        /// How long there may be further tries.
        public Duration leftInAll() {
            return until(lastNanos);
        }

        private Duration until(long then) {
            return Duration.ofNanos(then - node.host().clock().nanos());
        }
    }

    /// Retry of 5 seconds at most, again after failures of the way to a process, or of its place.
    public static Retry on(Node node) {
        return new Retry(node, EACH, Retry::saysNothingOfTheRequest);
    }

    public Retry each(Duration time) {
        return new Retry(node, time, retried);
    }

    public Retry alsoAfter(Predicate<ExitReason> reasons) {
        return new Retry(node, each, retried.or(reasons));
    }

    /// Does it until it succeeds.
    ///
    /// @throws ExitException with what the last try failed for
    public <R> R run(Duration timeout, Function<Deadline, R> once) {
        Deadline end = new Deadline(node, node.host().clock().nanos() + timeout.toNanos());
        for (int tries = 0; ; tries++) {
            try {
                return once.apply(next(end));
            } catch (ExitException e) {
                checkpoint();
                Duration pause = PAUSE_MIN.multipliedBy(1L << Math.min(tries, DOUBLINGS_MAX));
                if (!retried.test(e.reason()) || end.left().compareTo(pause.multipliedBy(2)) <= 0) {
                    throw e;
                }
                pause(node, pause.plusNanos(node.host().entropy().random().nextLong(pause.toNanos())));
            }
        }
    }

    private Deadline next(Deadline end) {
        long now = node.host().clock().nanos();
        return end.nanos() - now < each.toNanos() ? end : new Deadline(node, now + each.toNanos(), end.nanos());
    }

    /// Lets the calling process end when it is to: that is no failure of a try.
    private static void checkpoint() {
        if (Self.inProcess()) {
            Self.checkpoint();
        }
    }

    /// Has the calling thread wait before it tries again, a process or not.
    ///
    /// Nothing can wait on an interrupted thread, so that would try again without a pause. It keeps its flag.
    ///
    /// @throws ExitException with `Killed` when the thread is interrupted
    public static void pause(Node node, Duration time) {
        if (Self.inProcess()) {
            Self.sleep(time);
            return;
        }
        Deadline end = new Deadline(node, node.host().clock().nanos() + time.toNanos());
        do {
            if (Thread.currentThread().isInterrupted()) {
                throw new ExitException(ExitReason.killed());
            }
            node.host().scheduler().parkUntil(end.nanos());
        } while (end.left().isPositive());
    }

    private static boolean saysNothingOfTheRequest(ExitReason reason) {
        return switch (reason) {
            case ExitReason.NoProcess _,
                    ExitReason.NoConnection _,
                    ExitReason.Timeout _,
                    ExitReason.Moved _,
                    ExitReason.Shutdown _,
                    ExitReason.Killed _,
                    ExitReason.NameConflict _,
                    ExitReason.NoQuorum _,
                    ExitReason.Overloaded _ -> true;
            case ExitReason.Normal _, ExitReason.NotAccepted _, ExitReason.NotStarted _, ExitReason.Crash _ -> false;
            case ExitReason.Other _ -> reason.isShutdown();
        };
    }
}
