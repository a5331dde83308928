package dev.pando.proof.chaos.testbed;

import dev.pando.proof.chaos.testbed.Sample.Sum;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Convergence: since this moment every node has found exactly what all nodes hold now.
///
/// @param held the checksum of that state
/// @param nanos the time of the first sample that showed it
/// @param errorNanos the time since the node's previous sample, by which it may have come earlier
public record Agreement(Sum held, long nanos, long errorNanos) {

    private record Told(String node, Sample sample) {}

    /// Replays the samples of all nodes in time order.
    ///
    /// @param samples of each node, in order; each is what the node knows until its next one
    /// @return empty when they do not agree now
    public static Optional<Agreement> since(Map<String, List<Sample>> samples, Set<String> nodes) {
        List<Told> all = new ArrayList<>();
        samples.forEach((node, told) -> told.forEach(sample -> all.add(new Told(node, sample))));
        all.sort(Comparator.comparingLong(told -> told.sample().nanos()));
        Map<String, Sample> latest = new HashMap<>();
        Optional<Agreement> since = Optional.empty();
        for (Told told : all) {
            Sample sample = told.sample();
            latest.put(told.node(), sample);
            Sum held = latest.values().stream().map(Sample::held).reduce(Sum.NONE, Sum::plus);
            if (!latest.keySet().containsAll(nodes) || !agree(latest, held)) {
                since = Optional.empty();
            } else if (since.filter(agreed -> agreed.held.equals(held)).isEmpty()) {
                since = Optional.of(new Agreement(held, sample.nanos(), sample.nanos() - sample.before()));
            }
        }
        return since;
    }

    private static boolean agree(Map<String, Sample> latest, Sum held) {
        return latest.values().stream()
                .allMatch(
                        sample -> sample.found().equals(held) && sample.heard().isOfSameHolders(held));
    }
}
