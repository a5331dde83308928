package dev.pando.proof.chaos.grants;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.pando.proof.chaos.testbed.InjectedBug;
import dev.pando.proof.chaos.testbed.NetworkReport.Times;
import dev.pando.proof.chaos.testbed.RegistryOperation;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// What a run found with names that a majority grants. Times are in milliseconds.
///
/// @param operations how many there were, by what was asked and what came of it
/// @param majority how much was answered during cuts where a majority of the voters was in reach
/// @param minority how much was answered where none was; anything is wrong
/// @param next from the end of a leader's process until somebody was granted a name who had asked since
/// @param again from the end of a fault until each node had been granted a name that it had asked for since
/// @param wrong how many wrong things there were, those that are not shown included
record GrantsReport(
        long seed,
        String plant,
        List<Cycle> cycles,
        Map<String, Map<String, Long>> operations,
        Share majority,
        Share minority,
        Times next,
        Times again,
        Writes writes,
        long wrong,
        double seconds,
        List<String> faults) {

    GrantsReport {
        cycles = List.copyOf(cycles);
        faults = List.copyOf(faults);
    }

    /// One fault, and what was found.
    ///
    /// @param operations how many were asked from shortly before the fault until all nodes rested
    /// @param refused how many of them had no answer of a majority
    /// @param majority as in the report; of all faults here
    /// @param faults some of what is wrong
    record Cycle(
            int number,
            String fault,
            String what,
            long operations,
            long refused,
            Share majority,
            Share minority,
            Optional<Double> next,
            Optional<Double> again,
            Writes writes,
            int wrong,
            List<String> faults) {

        Cycle {
            faults = List.copyOf(faults);
        }

        boolean isCut() {
            return fault.equals(GrantsFault.CUT_LEADER.id()) || fault.equals(GrantsFault.SPLIT.id());
        }
    }

    /// How many operations of some were answered.
    record Share(long answered, long asked) {

        static final Share NONE = new Share(0, 0);

        static Share of(Collection<RegistryOperation> operations) {
            return new Share(
                    operations.stream().filter(RegistryOperation::isAnswered).count(), operations.size());
        }

        Share plus(Share other) {
            return new Share(answered + other.answered, asked + other.asked);
        }

        @JsonProperty("percent")
        Optional<Double> percent() {
            return asked == 0 ? Optional.empty() : Optional.of(100.0 * answered / asked);
        }
    }

    /// What was written to the sink.
    ///
    /// @param late how many came from a former holder after the next one had been granted the key
    /// @param refused how many of these were refused: all that came after the next holder had written
    record Writes(long all, long late, long refused) {

        static final Writes NONE = new Writes(0, 0, 0);

        static Writes of(OperationLog.Page page) {
            List<OperationLog.Write> late = GrantsChecks.late(page);
            return new Writes(
                    page.writes().size(),
                    late.size(),
                    late.stream().filter(write -> !write.admitted()).count());
        }

        Writes plus(Writes other) {
            return new Writes(all + other.all, late + other.late, refused + other.refused);
        }
    }

    static GrantsReport of(
            long seed,
            InjectedBug plant,
            List<Cycle> cycles,
            Map<String, Map<String, Long>> operations,
            double seconds) {
        List<Cycle> cuts = cycles.stream().filter(Cycle::isCut).toList();
        List<String> faults = new ArrayList<>();
        cycles.forEach(cycle -> cycle.faults()
                .forEach(fault -> faults.add(
                        "seed " + seed + ", cycle " + cycle.number() + " (" + cycle.what() + "): " + fault)));
        return new GrantsReport(
                seed,
                plant.id(),
                cycles,
                operations,
                cuts.stream().map(Cycle::majority).reduce(Share.NONE, Share::plus),
                cuts.stream().map(Cycle::minority).reduce(Share.NONE, Share::plus),
                Times.of(cycles.stream().flatMap(cycle -> cycle.next().stream()).toList()),
                Times.of(
                        cycles.stream().flatMap(cycle -> cycle.again().stream()).toList()),
                cycles.stream().map(Cycle::writes).reduce(Writes.NONE, Writes::plus),
                cycles.stream().mapToLong(Cycle::wrong).sum(),
                seconds,
                faults);
    }

    /// Adds the operations of a turn.
    static void count(List<RegistryOperation> asked, Map<String, Map<String, Long>> operations) {
        asked.forEach(operation -> operations
                .computeIfAbsent(operation.kind().id(), _ -> new TreeMap<>())
                .merge(operation.answer().map(answer -> answer.outcome().id()).orElse("unheard"), 1L, Long::sum));
    }

    @JsonProperty("sound")
    boolean isSound() {
        return wrong == 0;
    }
}
