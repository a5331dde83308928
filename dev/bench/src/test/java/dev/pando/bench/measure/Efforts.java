package dev.pando.bench.measure;

import java.time.Duration;

/// What tests take in place of the commands' efforts.
public final class Efforts {

    /// Each work is done, and its figures say nothing.
    public static final Effort TINY = new Effort(Duration.ZERO, 1, Duration.ofMillis(1), 100, 1_000, 2);

    private Efforts() {}
}
