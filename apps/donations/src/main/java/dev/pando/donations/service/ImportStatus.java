package dev.pando.donations.service;

import dev.pando.donations.ImportRun.Counts;
import java.util.List;
import java.util.Optional;

/// How far an import has come.
///
/// @param donations how many the files have
/// @param recorded those that were not in the ledger before
/// @param known those that were
/// @param different those whose id the ledger has with another donation
/// @param rejected rows that are no donation
/// @param rejects the first of them
/// @param problem why it has failed
/// @param overlapping if somebody has to say what the overlap with the ledger means: where the first donations stand
///     that the ledger has, each as `FILE:LINE`
record ImportStatus(
        String id,
        State state,
        long donations,
        long recorded,
        long known,
        long different,
        long rejected,
        List<Reject> rejects,
        Optional<String> problem,
        List<String> overlapping) {

    enum State {
        READING,
        RECORDING,
        DONE,
        FAILED
    }

    /// @param reason does not name the donor
    record Reject(String file, long line, String reason) {}

    static ImportStatus begun(String id) {
        return new ImportStatus(id, State.READING, 0, 0, 0, 0, 0, List.of(), Optional.empty(), List.of());
    }

    ImportStatus found(long gifts, long rows, List<Reject> first) {
        return new ImportStatus(id, state, gifts, 0, 0, 0, rows, List.copyOf(first), problem, overlapping);
    }

    ImportStatus counted(State now, Counts counts) {
        return new ImportStatus(
                id,
                now,
                donations,
                counts.recorded(),
                counts.known(),
                counts.different(),
                rejected,
                rejects,
                problem,
                overlapping);
    }

    ImportStatus failed(String why) {
        return new ImportStatus(
                id,
                State.FAILED,
                donations,
                recorded,
                known,
                different,
                rejected,
                rejects,
                Optional.of(why),
                overlapping);
    }

    ImportStatus inDoubt(long there, List<String> places) {
        String why = there + " of " + donations + " donations are in the ledger already, and nothing was recorded; send"
                + " the file again with overlap=same if these are the same, or with overlap=other if they are other"
                + " donations that look the same";
        return new ImportStatus(
                id, State.FAILED, donations, 0, there, 0, rejected, rejects, Optional.of(why), List.copyOf(places));
    }

    boolean hasEnded() {
        return state == State.DONE || state == State.FAILED;
    }
}
