package dev.pando.testkit;

import dev.pando.cluster.Location;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The labels of the nodes under test, and the latency between their regions. Return it from [Setup#regions].
///
/// ```java
/// Regions regions = Regions.of("eu", "us").roundTrip("eu", "us", Duration.ofMillis(80));
/// IO.println(regions.labels("n3")); // {region=eu, zone=eu-b}
/// ```
///
/// The nodes `n1`, `n2`, … go to the regions in rotation, and inside a region to its zones in rotation. The zones
/// of `eu` are `eu-a`, `eu-b` and `eu-c`. Only frames between two regions are delayed, and they stay in order.
/// [TestCluster#heal] does not remove this latency. Immutable.
public final class Regions {

    private static final Duration DEFAULT_ROUND_TRIP = Duration.ofMillis(100);
    private static final int DEFAULT_ZONES = 3;
    private static final int ZONES_MAX = 26;
    private static final Pattern NUMBERED_NODE = Pattern.compile("n([1-9][0-9]{0,8})");
    private static final Regions NONE = new Regions(List.of(), DEFAULT_ZONES, Map.of(), Map.of(), Duration.ZERO);

    private final List<String> names;
    private final int zones;
    /// The labels that were set for single nodes.
    private final Map<String, SortedMap<String, String>> labels;
    private final Map<Set<String>, Duration> roundTrips;
    private final Duration jitter;

    private Regions(
            List<String> names,
            int zones,
            Map<String, SortedMap<String, String>> labels,
            Map<Set<String>, Duration> roundTrips,
            Duration jitter) {
        this.names = names;
        this.zones = zones;
        this.labels = labels;
        this.roundTrips = roundTrips;
        this.jitter = jitter;
    }

    /// No regions: nodes have only the labels that you add with [#label].
    public static Regions none() {
        return NONE;
    }

    /// Regions of 3 zones each, with round trips of 100 ms between them and no jitter.
    public static Regions of(String... names) {
        List<String> all = List.of(names);
        if (all.isEmpty() || all.stream().anyMatch(String::isBlank) || new LinkedHashSet<>(all).size() < all.size()) {
            throw new IllegalArgumentException("regions: " + all + "; give at least one name, and each only once");
        }
        return new Regions(all, DEFAULT_ZONES, Map.of(), Map.of(), Duration.ZERO);
    }

    /// The regions `eu`, `us` and `ap`, with 10 ms of jitter. Round trips take 80 ms between `eu` and `us`, 150 ms
    /// between `us` and `ap`, and 200 ms between `eu` and `ap`.
    public static Regions threeContinents() {
        return of("eu", "us", "ap")
                .roundTrip("eu", "us", Duration.ofMillis(80))
                .roundTrip("us", "ap", Duration.ofMillis(150))
                .roundTrip("eu", "ap", Duration.ofMillis(200))
                .jitter(Duration.ofMillis(10));
    }

    /// Sets the number of zones in each region: 1 to 26, 3 by default.
    public Regions zones(int count) {
        if (count < 1 || count > ZONES_MAX) {
            throw new IllegalArgumentException("zones: " + count + " is not between 1 and " + ZONES_MAX);
        }
        return new Regions(names, count, labels, roundTrips, jitter);
    }

    /// Sets the round-trip time between two regions, 100 ms by default. Each direction takes half of it.
    public Regions roundTrip(String one, String other, Duration time) {
        if (known(one).equals(known(other))) {
            throw new IllegalArgumentException("roundTrip: " + one + " is given twice; name two different regions");
        }
        Map<Set<String>, Duration> changed = new HashMap<>(roundTrips);
        changed.put(Set.of(one, other), notNegative("roundTrip", time));
        return new Regions(names, zones, labels, changed, jitter);
    }

    /// Delays each frame between regions by a further random time, from zero to this maximum.
    public Regions jitter(Duration max) {
        return new Regions(names, zones, labels, roundTrips, notNegative("jitter", max));
    }

    /// Puts a node of any name into a region and zone, regardless of the rotation.
    public Regions place(String node, String region, String zone) {
        return label(node, Location.REGION, region).label(node, Location.ZONE, zone);
    }

    /// Gives one node a label.
    public Regions label(String node, String key, String value) {
        SortedMap<String, String> own = new TreeMap<>(labels.getOrDefault(node, Collections.emptySortedMap()));
        own.put(key, key.equals(Location.REGION) ? known(value) : value);
        Map<String, SortedMap<String, String>> changed = new HashMap<>(labels);
        changed.put(node, own);
        return new Regions(names, zones, changed, roundTrips, jitter);
    }

    /// The labels of a node.
    public SortedMap<String, String> labels(String node) {
        SortedMap<String, String> all = new TreeMap<>();
        SortedMap<String, String> own = labels.getOrDefault(node, Collections.emptySortedMap());
        Matcher numbered = NUMBERED_NODE.matcher(node);
        if (!names.isEmpty() && numbered.matches()) {
            int index = Integer.parseInt(numbered.group(1)) - 1;
            String region = own.getOrDefault(Location.REGION, names.get(index % names.size()));
            all.put(Location.REGION, region);
            all.put(Location.ZONE, region + "-" + (char) ('a' + index / names.size() % zones));
        }
        all.putAll(own);
        return Collections.unmodifiableSortedMap(all);
    }

    Location location(String node) {
        return Location.of(labels(node));
    }

    /// The latency from one node to another; empty inside a region, and for a node without a region.
    Optional<Latency> latency(String from, String to) {
        Optional<String> one = location(from).region();
        Optional<String> other = location(to).region();
        if (one.isEmpty() || other.isEmpty() || one.equals(other)) {
            return Optional.empty();
        }
        Duration roundTrip = roundTrips.getOrDefault(Set.of(one.get(), other.get()), DEFAULT_ROUND_TRIP);
        return Optional.of(new Latency(roundTrip.dividedBy(2), jitter));
    }

    private String known(String region) {
        if (!names.contains(region)) {
            throw new IllegalArgumentException("no region is called " + region + "; Regions.of was given " + names);
        }
        return region;
    }

    private static Duration notNegative(String option, Duration time) {
        if (time.isNegative()) {
            throw new IllegalArgumentException(option + ": " + time + " is negative");
        }
        return time;
    }
}
