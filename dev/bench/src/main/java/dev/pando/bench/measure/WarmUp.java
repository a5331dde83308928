package dev.pando.bench.measure;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/// Warms up new JVMs under load, and measures how far they get in their first minute.
public final class WarmUp {

    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final Duration MEASURED = Duration.ofSeconds(15);

    @FunctionalInterface
    public interface Work {
        /// Keeps up the load for a time, and returns the operations in a second.
        double perSecond(Duration time) throws IOException, InterruptedException;
    }

    /// Returns the rate in seconds 45 to 60; empty if the warm-up is shorter.
    public static Optional<Double> run(Duration time, Work work) throws IOException, InterruptedException {
        if (time.compareTo(MINUTE) < 0) {
            var _ = work.perSecond(time);
            return Optional.empty();
        }
        var _ = work.perSecond(MINUTE.minus(MEASURED));
        double rate = work.perSecond(MEASURED);
        if (time.compareTo(MINUTE) > 0) {
            var _ = work.perSecond(time.minus(MINUTE));
        }
        return Optional.of(rate);
    }

    private WarmUp() {}
}
