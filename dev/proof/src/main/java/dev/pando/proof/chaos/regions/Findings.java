package dev.pando.proof.chaos.regions;

import dev.pando.proof.chaos.testbed.Report;
import dev.pando.proof.chaos.testbed.Times;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongPredicate;

/// Collects the [Observation]s of all regions, and checks them. Thread-safe.
final class Findings {

    enum Phase {
        /// The JVMs still compile their code, so times do not count.
        WARM_UP,
        CONNECTED,
        PARTITIONED,
        MERGING,
        /// Children start again, and requests wait for their failover.
        ZONE_LOST
    }

    private final Map<String, Long> sees = new HashMap<>();
    private final Set<String> born = new HashSet<>();
    private final Set<String> confirmed = new LinkedHashSet<>();
    private final Set<String> running = new HashSet<>();
    /// The nodes that have had an answer from another region in this phase.
    private final Set<String> visitors = new HashSet<>();

    private final Map<Phase, List<Double>> regional = new EnumMap<>(Phase.class);
    private final List<Double> abroad = new ArrayList<>();
    private final List<String> violations = new ArrayList<>();
    private Phase phase = Phase.WARM_UP;
    private int failovers;

    synchronized void begin(Phase next) {
        phase = next;
        visitors.clear();
    }

    synchronized void add(Observation seen) {
        switch (seen.kind()) {
            case SEES -> sees.put(seen.node(), seen.number());
            case BORN -> born(seen.node(), seen.text());
            case STARTED -> {
                confirmed.add(seen.text());
                times(phase).add(Times.millis(seen.number()));
            }
            case CALLED -> times(phase).add(Times.millis(seen.number()));
            case VISITED -> {
                visitors.add(seen.node());
                if (phase == Phase.CONNECTED) {
                    abroad.add(Times.millis(seen.number()));
                }
            }
            case FAILED -> violations.add(seen.node() + ": " + seen.text());
            case RUNS -> running.add(seen.text());
        }
    }

    private void born(String node, String id) {
        if (!node.startsWith(Tally.regionOf(id))) {
            violations.add(id + " ran outside its region, on " + node);
        }
        if (born.add(id)) {
            return;
        }
        if (phase == Phase.ZONE_LOST) {
            failovers++;
        } else {
            violations.add("a second copy of " + id + " started on " + node);
        }
    }

    private List<Double> times(Phase of) {
        return regional.computeIfAbsent(of, _ -> new ArrayList<>());
    }

    synchronized void violation(String what) {
        violations.add(what);
    }

    /// Whether the number of connected nodes fits on all nodes.
    synchronized boolean allSee(LongPredicate nodes) {
        return sees.size() == Region.NODES && sees.values().stream().allMatch(nodes::test);
    }

    synchronized boolean sees(String node, int nodes) {
        return sees.getOrDefault(node, 0L) == nodes;
    }

    /// Whether each node has had an answer from another region in this phase.
    synchronized boolean allHaveVisited() {
        return visitors.size() == Region.NODES;
    }

    /// Begins a census, and returns the children that it has to find.
    synchronized List<String> beginCensus() {
        running.clear();
        return List.copyOf(confirmed);
    }

    /// The children that no node has reported since the census began.
    synchronized List<String> missing(List<String> expected) {
        return expected.stream().filter(id -> !running.contains(id)).toList();
    }

    synchronized void report(DelaySwitch.Traffic traffic, Report report) {
        List<Double> timed = new ArrayList<>();
        for (Phase each : List.of(Phase.CONNECTED, Phase.PARTITIONED, Phase.MERGING)) {
            timed.addAll(times(each));
        }
        long limit = Region.SHORTEST_ROUND_TRIP.toMillis();
        long slow = timed.stream().filter(time -> time >= limit).count();
        if (slow * 100 > timed.size()) {
            violations.add(slow + " of " + timed.size() + " regional requests took " + limit + " ms or more");
        }
        if (times(Phase.PARTITIONED).isEmpty()) {
            violations.add("no regional request was answered during the partition");
        }
        if (traffic.resident() > 0) {
            violations.add("the marker of regional children has left a region in " + traffic.resident() + " frames");
        }
        // Without these two, the checks above would prove nothing.
        if (traffic.visited() == 0) {
            violations.add("the search has missed the marker of the children that callers elsewhere asked for");
        }
        if (abroad.stream().anyMatch(time -> time < limit)) {
            violations.add("a call to another region took less than " + limit + " ms, so the links are not delayed");
        }
        report.put("connected", Times.of(times(Phase.CONNECTED)))
                .put("partitioned", Times.of(times(Phase.PARTITIONED)))
                .put("merging", Times.of(times(Phase.MERGING)))
                .put("abroad", Times.of(abroad))
                .put("regionalRequests", timed.size())
                .put("slowRequests", slow)
                .put("children", confirmed.size())
                .put("failovers", failovers)
                .put("traffic", traffic)
                .violations(violations);
    }
}
