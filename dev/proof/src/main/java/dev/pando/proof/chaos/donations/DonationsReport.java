package dev.pando.proof.chaos.donations;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.pando.proof.chaos.donations.Books.Finding;
import dev.pando.proof.chaos.donations.Books.Tally;
import dev.pando.proof.chaos.donations.ClientLine.Total;
import dev.pando.proof.chaos.testbed.AgreedCycle;
import dev.pando.proof.chaos.testbed.NetworkReport.Times;
import dev.pando.proof.chaos.testbed.Testbed;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// What a run with donations found. Times are in milliseconds.
///
/// @param donations how many were to be sent
/// @param recorded how many the ledger holds
/// @param totals what was answered as recorded, by currency
/// @param requests how the requests to record a donation ended
/// @param delay from the first request of a donation until it was answered as recorded
/// @param again from the end of a fault until each node had taken a donation that was sent since
/// @param wrong how many wrong things there were of each kind, those that are not shown included
record DonationsReport(
        long seed,
        String plant,
        int nodes,
        int donations,
        int recorded,
        Map<String, Total> totals,
        Tally requests,
        List<Cycle> cycles,
        Times delay,
        Times again,
        double seconds,
        Map<String, Long> wrong,
        List<String> faults) {

    DonationsReport {
        cycles = List.copyOf(cycles);
        faults = List.copyOf(faults);
    }

    /// One fault.
    ///
    /// @param took until all programs ran again and reached each other
    /// @param again as in the report; empty if a node took none in time
    /// @param requests those that were sent from its begin until then
    record Cycle(
            int number,
            String fault,
            String what,
            double took,
            Optional<Double> again,
            Tally requests,
            List<String> faults) {

        Cycle {
            faults = List.copyOf(faults);
        }
    }

    /// @param findings what the books and the ledger disagree on
    /// @param last what went wrong after the last fault
    static DonationsReport of(
            DonationsScenario.Setting setting,
            List<Cycle> cycles,
            Books books,
            int recorded,
            List<Finding> findings,
            List<String> last,
            double seconds) {
        Map<String, Long> wrong = new TreeMap<>();
        findings.forEach(finding ->
                wrong.merge(finding.wrong().name().toLowerCase(Locale.ROOT).replace('_', '-'), 1L, Long::sum));
        List<String> faults = new ArrayList<>();
        cycles.forEach(cycle -> cycle.faults()
                .forEach(fault -> faults.add("fault " + cycle.number() + " (" + cycle.what() + "): " + fault)));
        faults.addAll(last);
        if (!faults.isEmpty()) {
            wrong.put("service", (long) faults.size());
        }
        faults.addAll(AgreedCycle.few(findings.stream().map(Finding::toString).toList()));
        return new DonationsReport(
                setting.seed(),
                setting.plant().id(),
                setting.nodes(),
                setting.count(),
                recorded,
                books.expected(),
                books.tally(),
                cycles,
                Times.of(books.waits().stream()
                        .map(nanos -> nanos / Testbed.MILLI)
                        .toList()),
                Times.of(
                        cycles.stream().flatMap(cycle -> cycle.again().stream()).toList()),
                seconds,
                wrong,
                faults);
    }

    @JsonProperty("sound")
    boolean isSound() {
        return wrong.isEmpty();
    }
}
