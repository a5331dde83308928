package dev.pando.core.spi;

/// Everything that a node takes from its machine except the network: threads, time, randomness and the shutdown
/// hook.
public record Host(Scheduler scheduler, Clock clock, Entropy entropy, Shutdown shutdown) {

    /// A host without a shutdown hook.
    public Host(Scheduler scheduler, Clock clock, Entropy entropy) {
        this(scheduler, clock, entropy, Shutdown.untold());
    }

    /// The production binding: virtual threads, the system's clocks, a generator seeded by the system, the JVM's
    /// shutdown.
    public static Host jvm() {
        return JvmHost.create();
    }
}
