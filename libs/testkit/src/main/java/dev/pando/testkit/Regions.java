package dev.pando.testkit;

import dev.pando.cluster.ClusterConfig;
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
import java.util.function.Consumer;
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
    private static final Regions NONE = new Regions(List.of());

    private final List<String> names;
    /// The labels that were set for single nodes.
    private final Map<String, SortedMap<String, String>> labels = new HashMap<>();
    private final Map<Set<String>, Duration> roundTrips = new HashMap<>();
    private int zones = DEFAULT_ZONES;
    private Duration jitter = Duration.ZERO;
    private Optional<Spikes> spikes = Optional.empty();
    private Duration crossRegionFailureTimeout = ClusterConfig.CROSS_REGION_FAILURE_TIMEOUT;

    record Spikes(Duration interval, Duration max) {}

    private Regions(List<String> names) {
        this.names = names;
    }

    private Regions with(Consumer<Regions> change) {
        Regions copy = new Regions(names);
        copy.labels.putAll(labels);
        copy.roundTrips.putAll(roundTrips);
        copy.zones = zones;
        copy.jitter = jitter;
        copy.spikes = spikes;
        copy.crossRegionFailureTimeout = crossRegionFailureTimeout;
        change.accept(copy);
        return copy;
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
        return new Regions(all);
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
        return with(copy -> copy.zones = count);
    }

    /// Sets the round-trip time between two regions, 100 ms by default. Each direction takes half of it.
    public Regions roundTrip(String one, String other, Duration time) {
        if (known(one).equals(known(other))) {
            throw new IllegalArgumentException("roundTrip: " + one + " is given twice; name two different regions");
        }
        return with(copy -> copy.roundTrips.put(Set.of(one, other), notNegative("roundTrip", time)));
    }

    /// Delays each frame between regions by a further random time, from zero to this maximum.
    public Regions jitter(Duration max) {
        return with(copy -> copy.jitter = notNegative("jitter", max));
    }

    /// Adds latency spikes: each link between two regions delivers nothing for a random time, from zero to a
    /// maximum, as when packets are lost or a route changes. The frames arrive afterwards. A spike that outlasts
    /// the failure timeout acts as a partition.
    ///
    /// @param interval the average time between two spikes of a link
    public Regions spikes(Duration interval, Duration max) {
        if (!interval.isPositive() || !max.isPositive()) {
            throw new IllegalArgumentException(
                    "spikes: an interval of " + interval + " and a maximum of " + max + "; both must be positive");
        }
        return with(copy -> copy.spikes = Optional.of(new Spikes(interval, max)));
    }

    /// Sets the [ClusterConfig#crossRegionFailureTimeout(Duration)] of all nodes.
    public Regions crossRegionFailureTimeout(Duration timeout) {
        Duration valid =
                ClusterConfig.of("test").crossRegionFailureTimeout(timeout).crossRegionFailureTimeout();
        return with(copy -> copy.crossRegionFailureTimeout = valid);
    }

    /// Puts a node of any name into a region and zone, regardless of the rotation.
    public Regions place(String node, String region, String zone) {
        return label(node, Location.REGION, region).label(node, Location.ZONE, zone);
    }

    /// Gives one node a label.
    public Regions label(String node, String key, String value) {
        SortedMap<String, String> own = new TreeMap<>(labels.getOrDefault(node, Collections.emptySortedMap()));
        own.put(key, key.equals(Location.REGION) ? known(value) : value);
        return with(copy -> copy.labels.put(node, own));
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

    Duration roundTrip(String one, String other) {
        return roundTrips.getOrDefault(Set.of(one, other), DEFAULT_ROUND_TRIP);
    }

    Duration jitter() {
        return jitter;
    }

    Optional<Spikes> spikes() {
        return spikes;
    }

    Duration crossRegionFailureTimeout() {
        return crossRegionFailureTimeout;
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
