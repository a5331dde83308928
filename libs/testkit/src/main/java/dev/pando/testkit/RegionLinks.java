package dev.pando.testkit;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;

/// The links between the regions of one run, which draw the delays that [Regions] describes. Thread-safe.
final class RegionLinks {

    private final Regions regions;
    private final RandomStreams random;
    private final Map<String, Link> links = new LinkedHashMap<>();

    /// A time in which a link delivers nothing.
    record Spike(long fromNanos, long untilNanos) {}

    /// Both directions between two regions, for all their nodes.
    final class Link {

        private final long oneWayNanos;
        private final RandomGenerator jitter;
        private final RandomGenerator spikes;
        private Spike spike = new Spike(0, 0);

        private Link(String name, Duration roundTrip) {
            this.oneWayNanos = roundTrip.toNanos() / 2;
            this.jitter = random.stream("jitter " + name);
            this.spikes = random.stream("spikes " + name);
        }

        Duration roundTrip() {
            return Duration.ofNanos(2 * oneWayNanos);
        }

        /// The delay of a frame that is sent now.
        synchronized long delayNanos(long nowNanos) {
            long held = spike(nowNanos)
                    .filter(next -> next.fromNanos() <= nowNanos)
                    .map(current -> current.untilNanos() - nowNanos)
                    .orElse(0L);
            return held + oneWayNanos + jitter.nextLong(regions.jitter().toNanos() + 1);
        }

        /// For how long the current spike has lasted; zero between spikes.
        long silentNanos(long nowNanos) {
            return spike(nowNanos)
                    .map(next -> Math.max(0, nowNanos - next.fromNanos()))
                    .orElse(0L);
        }

        /// The current spike or the next one; empty if the link has none.
        synchronized Optional<Spike> spike(long nowNanos) {
            return regions.spikes().map(wanted -> {
                while (spike.untilNanos() <= nowNanos) {
                    // At least half the interval lies between two spikes, so they never merge into a longer one.
                    long interval = wanted.interval().toNanos();
                    long from = spike.untilNanos() + interval / 2 + spikes.nextLong(interval);
                    spike = new Spike(
                            from, from + 1 + spikes.nextLong(wanted.max().toNanos()));
                }
                return spike;
            });
        }
    }

    RegionLinks(Regions regions, RandomStreams random) {
        this.regions = regions;
        this.random = random;
    }

    Regions regions() {
        return regions;
    }

    /// The link between two nodes; empty inside a region, and for a node without a region.
    synchronized Optional<Link> between(String node, String other) {
        Optional<String> one = regions.location(node).region();
        Optional<String> two = regions.location(other).region();
        if (one.isEmpty() || two.isEmpty() || one.equals(two)) {
            return Optional.empty();
        }
        String name = one.get().compareTo(two.get()) < 0 ? one.get() + " " + two.get() : two.get() + " " + one.get();
        return Optional.of(links.computeIfAbsent(name, _ -> new Link(name, regions.roundTrip(one.get(), two.get()))));
    }
}
