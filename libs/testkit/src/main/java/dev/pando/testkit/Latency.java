package dev.pando.testkit;

import java.time.Duration;
import java.util.random.RandomGenerator;

/// The latency of one direction of a link between regions.
record Latency(Duration base, Duration jitter) {

    /// The delay of one frame.
    long drawNanos(RandomGenerator random) {
        return base.toNanos() + random.nextLong(jitter.toNanos() + 1);
    }
}
