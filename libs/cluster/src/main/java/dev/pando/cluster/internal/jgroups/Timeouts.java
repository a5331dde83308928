package dev.pando.cluster.internal.jgroups;

import java.time.Duration;

/// Stretches the timers of the engine in proportion to the failure timeout, so that they keep their order.
///
/// @param failure how long a member may be silent before it is suspected
public record Timeouts(Duration failure) {

    public static final Timeouts STANDARD = new Timeouts(Duration.ofSeconds(5));

    /// The length of a timer that takes so many milliseconds with the standard failure timeout.
    int millis(long standard) {
        return Math.toIntExact(standard * failure.toMillis() / STANDARD.failure.toMillis());
    }

    Duration of(Duration standard) {
        return Duration.ofMillis(millis(standard.toMillis()));
    }
}
