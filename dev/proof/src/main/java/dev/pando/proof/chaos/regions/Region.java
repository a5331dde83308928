package dev.pando.proof.chaos.regions;

import java.time.Duration;
import java.util.List;
import java.util.Locale;

/// A region of the scenario: one namespace, one JVM, one database, and a node in each of three zones.
enum Region {
    EU(1),
    US(2),
    AP(3);

    static final List<String> ZONES = List.of("a", "b", "c");
    static final int NODES = 9;
    static final Duration SHORTEST_ROUND_TRIP = Duration.ofMillis(80);

    private final int number;

    Region(int number) {
        this.number = number;
    }

    /// The number of its namespace.
    int number() {
        return number;
    }

    /// The value of the label `region`.
    String id() {
        return name().toLowerCase(Locale.ROOT);
    }

    /// The region that its clients visit.
    Region next() {
        return values()[number % values().length];
    }

    Duration roundTrip(Region other) {
        return switch (next() == other ? this : other) {
            case EU -> SHORTEST_ROUND_TRIP;
            case US -> Duration.ofMillis(150);
            case AP -> Duration.ofMillis(200);
        };
    }
}
