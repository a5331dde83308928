package dev.pando.donations.service;

import dev.pando.donations.FileImport;
import dev.pando.donations.FileImport.Comparison;
import dev.pando.donations.ImportRun;
import dev.pando.donations.ImportRun.Counts;
import dev.pando.donations.Ledger;
import dev.pando.donations.LedgerException;
import dev.pando.donations.files.DonationFile;
import dev.pando.donations.files.TableRow;
import dev.pando.donations.service.ImportStatus.Reject;
import dev.pando.donations.service.ImportStatus.State;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Imports the files of one request, and tells how far it has come. Sending them again records nothing twice, so
/// whatever goes wrong, that is the remedy.
final class ImportJob {

    private static final Logger log = LoggerFactory.getLogger(DonationService.class);
    private static final int REJECTS_SHOWN = 20;
    private static final int OVERLAPPING_SHOWN = 3;

    private final Ledger ledger;
    private final ImportQuery query;
    private final Consumer<ImportStatus> listener;
    private ImportStatus status;

    /// @param listener told of each change
    ImportJob(Ledger ledger, ImportQuery query, ImportStatus begun, Consumer<ImportStatus> listener) {
        this.ledger = ledger;
        this.query = query;
        this.status = begun;
        this.listener = listener;
    }

    void run(Upload upload) throws InterruptedException {
        try {
            record(read(upload));
        } catch (IllegalArgumentException e) {
            // Written for the command line, whose options are parameters here.
            tell(status.failed(String.valueOf(e.getMessage()).replaceAll("--(?=[a-z])", "")));
        } catch (LedgerException e) {
            log.warn("import {} has stopped: {}", status.id(), e.getMessage());
            tell(status.failed("the ledger does not answer; send the file again to go on"));
        }
    }

    private FileImport read(Upload upload) {
        List<Reject> rejects = new ArrayList<>();
        List<DonationFile> files = upload.files().stream()
                .map(file -> DonationFile.open(file.path(), file.name(), query.options()))
                .toList();
        FileImport gifts = FileImport.read(files, query.source(), query.overlap(), (file, row) -> {
            if (row instanceof TableRow.Rejected rejected && rejects.size() < REJECTS_SHOWN) {
                rejects.add(new Reject(file.name(), rejected.row().line(), rejected.reason()));
            }
        });
        tell(status.found(gifts.summary().gifts(), gifts.summary().rejected(), rejects));
        return gifts;
    }

    private void record(FileImport gifts) throws InterruptedException {
        var run = new ImportRun(ledger, gifts);
        Comparison comparison = run.compare();
        if (comparison.inDoubt()) {
            tell(status.inDoubt(comparison.recorded(), gifts.overlapping(OVERLAPPING_SHOWN)));
        } else if (query.dryRun()) {
            tell(status.counted(State.DONE, new Counts(comparison.missing(), comparison.recorded(), 0)));
        } else {
            tell(status.counted(State.DONE, run.record(now -> tell(status.counted(State.RECORDING, now)))));
        }
    }

    private synchronized void tell(ImportStatus now) {
        status = now;
        listener.accept(now);
    }
}
