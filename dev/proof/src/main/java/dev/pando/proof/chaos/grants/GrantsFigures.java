package dev.pando.proof.chaos.grants;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.pando.proof.chaos.testbed.Outcome;
import dev.pando.proof.chaos.testbed.RegistryOperation;
import dev.pando.proof.chaos.testbed.Report;
import dev.pando.proof.chaos.testbed.Times;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/// The figures of one cycle of `pando chaos global`. Durations are in milliseconds.
///
/// @param operations how many were invoked from shortly before the fault until the workload paused
/// @param refused how many of them no majority answered
/// @param majority the availability during the fault on nodes that reached a majority of the voters
/// @param minority the same on the other nodes, where any answer is a violation
/// @param next from the end of the leader's process until a request made since then was granted
/// @param again from the end of the fault until each node had such a grant
record GrantsFigures(
        long operations,
        long refused,
        Share majority,
        Share minority,
        Optional<Double> next,
        Optional<Double> again,
        Writes writes) {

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

    /// The writes to the fenced table.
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

    static void summarize(List<Outcome<GrantsFigures>> cycles, Report report) {
        List<GrantsFigures> all = Outcome.figuresOf(cycles);
        List<GrantsFigures> partitions = Outcome.figuresOf(cycles, GrantsFault.CUT_LEADER, GrantsFault.SPLIT);
        report.cycles(cycles)
                .put(
                        "majority",
                        partitions.stream().map(GrantsFigures::majority).reduce(Share.NONE, Share::plus))
                .put(
                        "minority",
                        partitions.stream().map(GrantsFigures::minority).reduce(Share.NONE, Share::plus))
                .put("next", Times.of(all, GrantsFigures::next))
                .put("again", Times.of(all, GrantsFigures::again))
                .put("writes", all.stream().map(GrantsFigures::writes).reduce(Writes.NONE, Writes::plus));
    }
}
