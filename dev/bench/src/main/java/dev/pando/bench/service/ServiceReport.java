package dev.pando.bench.service;

import java.util.List;
import java.util.Locale;

/// The result of a run.
///
/// @param database what the ledger is kept in
/// @param answers those that `wrk` has seen
/// @param perSecond donations that were recorded and confirmed
/// @param processorMicros the processor time for one of them, of all nodes
/// @param faults all that is wrong; empty if nothing is
public record ServiceReport(
        String database,
        int nodes,
        Wrk.Answers answers,
        double perSecond,
        double processorMicros,
        List<String> faults) {

    public ServiceReport {
        faults = List.copyOf(faults);
    }

    public String text() {
        StringBuilder text = new StringBuilder(String.format(
                Locale.ROOT,
                """
                ledger           %s
                donations        %,.0f a second, %,.0f µs of the nodes' processor time each
                answered within  %.1f ms (median), %.1f ms (99 of 100)
                """,
                database(),
                perSecond(),
                processorMicros(),
                answers().medianMillis(),
                answers().p99Millis()));
        faults().forEach(fault -> text.append("WRONG: ").append(fault).append('\n'));
        return text.toString();
    }
}
