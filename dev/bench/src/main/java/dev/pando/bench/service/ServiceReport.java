package dev.pando.bench.service;

import java.util.List;

/// What a run has found.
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
}
