package dev.pando.horde;

import dev.pando.cluster.Cluster;
import dev.pando.cluster.Distance;
import dev.pando.cluster.Location;
import dev.pando.core.NodeName;
import dev.pando.core.Pid;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/// Narrows the members of a group to the nearest ones, for [GroupRouter#nearest].
///
/// Beyond its own region it chooses a whole region rather than one node, so that the load still spreads. It keeps
/// that region until another one is clearly nearer, or jitter would move all keys back and forth.
final class NearestMembers implements UnaryOperator<List<Pid>> {

    /// Another region replaces the chosen one if its round trip is below this share of the chosen one's.
    private static final double SWITCH_RATIO = 0.8;

    /// Ranks a region without a measurement last.
    private static final long UNMEASURED = Long.MAX_VALUE;

    private final Cluster cluster;
    private volatile String chosenRegion = "";

    NearestMembers(Cluster cluster) {
        this.cluster = cluster;
    }

    @Override
    public List<Pid> apply(List<Pid> members) {
        Map<NodeName, Optional<Distance>> distances = new LinkedHashMap<>();
        Map<Distance, List<Pid>> byDistance = new EnumMap<>(Distance.class);
        for (Pid member : members) {
            distances
                    .computeIfAbsent(member.node(), cluster::distance)
                    .ifPresent(distance -> byDistance
                            .computeIfAbsent(distance, _ -> new ArrayList<>())
                            .add(member));
        }
        return byDistance.entrySet().stream()
                .findFirst()
                .map(nearest -> nearest.getKey() == Distance.OTHER_REGION
                        ? ofNearestRegion(nearest.getValue())
                        : nearest.getValue())
                .orElse(List.of());
    }

    private List<Pid> ofNearestRegion(List<Pid> members) {
        Map<String, List<Pid>> byRegion = new TreeMap<>();
        Map<String, Long> roundTripNanos = new TreeMap<>();
        for (Pid member : members) {
            String region =
                    cluster.location(member.node()).flatMap(Location::region).orElse("");
            byRegion.computeIfAbsent(region, _ -> new ArrayList<>()).add(member);
            long nanos = cluster.roundTrip(member.node()).map(Duration::toNanos).orElse(UNMEASURED);
            roundTripNanos.merge(region, nanos, Math::min);
        }
        Map.Entry<String, Long> best = roundTripNanos.entrySet().stream()
                .min(Comparator.comparing(Map.Entry::getValue))
                .orElseThrow();
        String region = chosenRegion;
        Long current = roundTripNanos.get(region);
        if (current == null || best.getValue() < current * SWITCH_RATIO) {
            region = best.getKey();
            chosenRegion = region;
        }
        return byRegion.getOrDefault(region, List.of());
    }
}
