package dev.pando.proof.chaos.testbed;

import dev.pando.core.spi.Clock;
import dev.pando.core.spi.Host;
import java.time.Duration;
import java.time.Instant;

/// The clocks of a node in a namespace. The time of day can be set, as operators and time servers do; the time that
/// measures is the machine's.
public final class SkewedClock implements Clock {

    private volatile Duration ahead = Duration.ZERO;

    /// The JVM's host, with these clocks.
    public Host host() {
        Host jvm = Host.jvm();
        return new Host(jvm.scheduler(), this, jvm.entropy(), jvm.shutdown());
    }

    /// Sets the time of day.
    ///
    /// @param now how far ahead of the machine's; behind it when negative
    public void ahead(Duration now) {
        ahead = now;
    }

    @Override
    public long nanos() {
        return System.nanoTime();
    }

    @Override
    public Instant now() {
        return Instant.now().plus(ahead);
    }
}
