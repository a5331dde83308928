package dev.pando.core;

import java.time.Duration;

/// How long a supervisor waits before a restart. The delay starts at `min` and doubles with each restart, up to
/// `max`. Random jitter adds up to a quarter. The delay returns to `min` once the child has run for `max`.
///
/// OTP has no back-off: it restarts at once, and so can exhaust its restart intensity within milliseconds.
public record BackOff(Duration min, Duration max) {

    /// Restarts at once, as in OTP.
    public static final BackOff NONE = new BackOff(Duration.ZERO, Duration.ZERO);

    public BackOff {
        if (min.isNegative() || max.compareTo(min) < 0) {
            throw new IllegalArgumentException("back-off from " + min + " to " + max + ": give 0 <= min <= max");
        }
    }

    /// Whether restarts happen without any delay.
    public boolean isNone() {
        return max.isZero();
    }

    /// The delay before the next restart, without jitter.
    ///
    /// @param failures restarts in a row before this one
    public Duration delay(int failures) {
        Duration delay = min;
        for (int i = 0; i < failures && delay.compareTo(max) < 0; i++) {
            delay = delay.multipliedBy(2);
        }
        return delay.compareTo(max) > 0 ? max : delay;
    }
}
