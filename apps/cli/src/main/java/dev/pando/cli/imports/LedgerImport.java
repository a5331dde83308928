package dev.pando.cli.imports;

import dev.pando.cli.UsageException;
import dev.pando.cli.ledger.OpenLedger;
import dev.pando.donations.FileImport;
import dev.pando.donations.ImportResult;
import dev.pando.donations.ImportRun;
import dev.pando.donations.LedgerException;

/// A ledger that this process has opened. The author of its imports is the user of this process.
record LedgerImport(OpenLedger open) implements Destination {

    @Override
    public ImportResult record(FileImport gifts, boolean dryRun, Progress progress) throws InterruptedException {
        try {
            var run = new ImportRun(open.ledger(), gifts);
            ImportResult plan = run.plan();
            if (dryRun || plan.question().isPresent()) {
                return plan;
            }
            long all = gifts.accounts().donations().count();
            progress.at(0, all);
            var _ = run.record(now -> progress.at(now.done(), all));
            progress.at(all, all);
            return run.result();
        } catch (LedgerException e) {
            throw new UsageException(e.getMessage() + ". Run the same command again to resume", e);
        }
    }

    @Override
    public void close() {
        open.close();
    }
}
