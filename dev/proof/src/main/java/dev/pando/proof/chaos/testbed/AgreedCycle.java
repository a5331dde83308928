package dev.pando.proof.chaos.testbed;

import dev.pando.proof.chaos.testbed.History.Event;
import dev.pando.proof.chaos.testbed.NetworkReport.Times;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The outcome of a cycle after which all nodes have to agree on what they hold.
public interface AgreedCycle extends Testbed.Outcome {

    /// Of what is wrong after one fault, so much is shown.
    int SHOWN = 20;

    /// In one cycle of so many the nodes go on with their work until after they have met again.
    int BUSY_EVERY = 4;

    static boolean isBusy(PlannedFault cycle) {
        return cycle.number() % BUSY_EVERY == 0;
    }

    int number();

    String fault();

    String what();

    Took took();

    /// How much was wrong, what is not shown included.
    int wrong();

    @Override
    default Optional<Double> remerge() {
        return took().remerge();
    }

    /// How long it took after a fault, in milliseconds.
    ///
    /// @param remerge from its end until all nodes had their sessions with all again
    /// @param converged from then until all nodes found what was held, and nothing else
    /// @param error by how much less `converged` may have been, at most
    record Took(Optional<Double> remerge, Optional<Double> converged, Optional<Double> error) {

        public static final Took NOTHING = new Took(Optional.empty(), Optional.empty(), Optional.empty());

        /// Measures it.
        ///
        /// @param busy whether the nodes worked on until after they had met again. Then the moment at
        ///     which they agreed says nothing, nor does it where no session had ended.
        public static Took of(
                long healed, List<Event> events, boolean busy, boolean merged, Optional<Agreement> agreement) {
            Optional<Agreement> since =
                    agreement.filter(_ -> !busy && events.stream().anyMatch(event -> !event.up()));
            long last = Testbed.last(events, healed);
            return new Took(
                    merged ? Optional.of(Math.max(0, (last - healed) / Testbed.MILLI)) : Optional.empty(),
                    since.map(agreed -> Math.max(0, (agreed.nanos() - Math.max(last, healed)) / Testbed.MILLI)),
                    since.map(agreed -> agreed.errorNanos() / Testbed.MILLI));
        }
    }

    /// The longest time by which one that was measured may be too long.
    static Optional<Double> error(List<? extends AgreedCycle> cycles) {
        return cycles.stream().flatMap(cycle -> cycle.took().error().stream()).max(Double::compare);
    }

    static Times remerge(List<? extends AgreedCycle> cycles) {
        return Times.of(cycles.stream()
                .flatMap(cycle -> cycle.took().remerge().stream())
                .toList());
    }

    static Times converged(List<? extends AgreedCycle> cycles) {
        return Times.of(cycles.stream()
                .flatMap(cycle -> cycle.took().converged().stream())
                .toList());
    }

    static long wrong(List<? extends AgreedCycle> cycles) {
        return cycles.stream().mapToLong(AgreedCycle::wrong).sum();
    }

    /// All that is shown, with where it was found.
    static List<String> faults(long seed, List<? extends AgreedCycle> cycles) {
        List<String> faults = new ArrayList<>();
        cycles.forEach(cycle -> cycle.faults()
                .forEach(fault -> faults.add(
                        "seed " + seed + ", cycle " + cycle.number() + " (" + cycle.what() + "): " + fault)));
        return faults;
    }

    /// What is shown.
    static List<String> few(List<String> faults) {
        if (faults.size() <= SHOWN) {
            return faults;
        }
        List<String> few = new ArrayList<>(faults.subList(0, SHOWN));
        few.add("and " + (faults.size() - SHOWN) + " more");
        return few;
    }
}
