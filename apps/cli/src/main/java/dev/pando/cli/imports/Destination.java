package dev.pando.cli.imports;

import dev.pando.cli.UsageException;
import dev.pando.donations.FileImport;
import java.util.List;

/// Where an import records donations.
interface Destination extends AutoCloseable {

    /// How many donations the question about an overlap names.
    int EXAMPLES = 3;

    /// Records what is missing there, each donation once.
    ///
    /// @param dryRun whether to record nothing, and say what would be recorded
    /// @throws UsageException if that is not possible now, or if the user has to say first what an overlap means
    ImportReport.Recorded record(FileImport gifts, boolean dryRun, Progress progress) throws InterruptedException;

    @Override
    void close();

    /// Asks what it means that some donations are recorded, and others are not.
    ///
    /// @param places where the first of the recorded ones stand in the files
    static UsageException question(long recorded, long all, List<String> places) {
        return new UsageException(
                "%,d of %,d donations are in the ledger already, such as %s. Nothing was recorded. Pass --overlap same if"
                                .formatted(recorded, all, String.join(", ", places))
                        + " these are the same, to record the other %,d, or --overlap other if these are other donations,"
                                .formatted(all - recorded)
                        + " such as those of another month, to record all");
    }
}
