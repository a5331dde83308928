package dev.pando.cli.imports;

import dev.pando.cli.UsageException;
import dev.pando.donations.FileImport;
import dev.pando.donations.FileImport.Comparison;
import dev.pando.donations.ImportRun;
import dev.pando.donations.ImportRun.Counts;
import dev.pando.donations.Ledger;
import dev.pando.donations.LedgerException;
import dev.pando.donations.LedgerServer;
import java.nio.file.Path;

/// The ledger in a folder, as `pando demo --ledger` makes it, opened by this process.
final class LedgerFolder implements Destination {

    private final LedgerServer server;
    private final Ledger ledger;

    private LedgerFolder(LedgerServer server, Ledger ledger) {
        this.server = server;
        this.ledger = ledger;
    }

    /// Opens the ledger, and makes an empty one if there is none.
    static LedgerFolder open(Path folder) {
        try {
            LedgerServer server = LedgerServer.at(folder);
            try {
                return new LedgerFolder(server, Ledger.open(server.config()));
            } catch (LedgerException e) {
                server.close();
                throw e;
            }
        } catch (LedgerException | IllegalArgumentException e) {
            throw new UsageException("--ledger: " + e.getMessage(), e);
        }
    }

    Ledger ledger() {
        return ledger;
    }

    @Override
    public ImportReport.Recorded record(FileImport gifts, boolean dryRun, Progress progress)
            throws InterruptedException {
        try {
            var run = new ImportRun(ledger, gifts);
            Comparison comparison = run.compare();
            long all = comparison.recorded() + comparison.missing();
            if (comparison.inDoubt()) {
                throw Destination.question(comparison.recorded(), all, gifts.overlapping(EXAMPLES));
            }
            if (dryRun) {
                return new ImportReport.Recorded(comparison.missing(), comparison.recorded(), 0);
            }
            progress.at(comparison.recorded(), all);
            Counts counts = run.record(now -> progress.at(now.done(), all));
            return new ImportReport.Recorded(counts.recorded(), counts.known(), counts.different());
        } catch (LedgerException e) {
            throw new UsageException(e.getMessage() + ". Run the same command again to go on", e);
        }
    }

    @Override
    public void close() {
        try (server) {
            ledger.close();
        }
    }
}
