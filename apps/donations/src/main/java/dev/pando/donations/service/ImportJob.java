package dev.pando.donations.service;

import dev.pando.donations.FileImport;
import dev.pando.donations.FileImport.Comparison;
import dev.pando.donations.ImportRun;
import dev.pando.donations.ImportRun.Counts;
import dev.pando.donations.Ledger;
import dev.pando.donations.LedgerException;
import dev.pando.donations.files.Accounts;
import dev.pando.donations.files.Preview;
import dev.pando.donations.files.Question;
import dev.pando.donations.files.Reading;
import dev.pando.donations.files.TableRow;
import dev.pando.donations.service.ImportStatus.Reject;
import dev.pando.donations.service.ImportStatus.State;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Imports the files of one request, and reports its progress. Imports are idempotent, so the remedy for any failure
/// is to send the files again.
final class ImportJob {

    private static final Logger log = LoggerFactory.getLogger(DonationService.class);
    private static final int REJECTS_SHOWN = 20;
    private static final int QUESTIONS_SHOWN = 10;

    private final Ledger ledger;
    private final ImportQuery query;
    private final String author;
    private final ImportStatus.Draft draft;
    private final Consumer<ImportStatus> listener;

    /// @param listener gets each change; the last one is `DONE` or `FAILED`
    ImportJob(Ledger ledger, ImportQuery query, String author, String id, Consumer<ImportStatus> listener) {
        this.ledger = ledger;
        this.query = query;
        this.author = author;
        this.draft = new ImportStatus.Draft(id);
        this.listener = listener;
    }

    /// Runs the import, and deletes the upload.
    void run(Upload upload) {
        // Even after an Error the import must end, or this node would never accept another one.
        Optional<String> problem = Optional.of("the import has failed; the node's log says why. Send the file again");
        try (upload;
                Reading reading = Reading.of(upload.files(), query.options())) {
            problem = reading.questions().isEmpty() ? record(reading) : Optional.of(ask(reading));
        } catch (IllegalArgumentException e) {
            // Written for the command line, whose options are parameters here.
            problem = Optional.of(String.valueOf(e.getMessage()).replaceAll("--(?=[a-z])", ""));
        } catch (LedgerException e) {
            log.warn("import {} has stopped: {}", draft.id, e.getMessage());
            if (e.isTemporary()) {
                problem = Optional.of("the ledger does not answer; send the file again to go on");
            }
        } catch (InterruptedException e) {
            problem = Optional.of("the node shuts down; send the file again to go on");
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            // The message may quote the file.
            log.error("import {} has failed: {}", draft.id, e.getClass().getName());
        } finally {
            end(problem);
        }
    }

    /// Returns the questions as one text, for clients that do not read them one by one.
    private String ask(Reading reading) {
        List<Question> questions = reading.questions();
        draft.previews = Optional.of(Reply.text(ImportJson.previews(reading.previews(), questions)));
        return questions.stream()
                .limit(QUESTIONS_SHOWN)
                .map(question -> question.file() + ": " + question.text() + " (parameter " + question.option() + ")")
                .collect(Collectors.joining("; "));
    }

    /// Returns why nothing was recorded, if so.
    private Optional<String> record(Reading reading) throws InterruptedException {
        List<Preview> previews = reading.previews();
        var accounts = new Accounts();
        previews.forEach(preview -> accounts.add(preview.accounts()));
        draft.report = Optional.of(Reply.text(ImportJson.report(accounts)));
        if (query.dryRun()) {
            draft.previews = Optional.of(Reply.text(ImportJson.previews(previews, List.of())));
        }
        FileImport files = read(reading);
        var run = new ImportRun(ledger, files);
        Comparison comparison = run.compare();
        if (comparison.inDoubt()) {
            draft.counts = new Counts(0, comparison.recorded(), 0);
            draft.overlapping = files.overlapping(3);
            return Optional.of(comparison.recorded() + " of " + draft.donations
                    + " donations are in the ledger already, and nothing was recorded; send the file again with"
                    + " overlap=same if these are the same, or with overlap=other if they are other donations");
        }
        draft.counts = query.dryRun()
                ? new Counts(comparison.missing(), comparison.recorded(), 0)
                : run.record(this::progress);
        return Optional.empty();
    }

    private FileImport read(Reading reading) {
        List<Reject> rejects = new ArrayList<>();
        FileImport files = FileImport.read(reading.files(), query.source(), query.overlap(), (file, row) -> {
            if (row instanceof TableRow.Rejected rejected && rejects.size() < REJECTS_SHOWN) {
                rejects.add(new Reject(file.name(), rejected.row().line(), rejected.reason()));
            }
        });
        draft.donations = files.summary().gifts();
        draft.rejected = files.summary().rejected();
        draft.rejects = List.copyOf(rejects);
        return files;
    }

    /// Several threads record, and call this.
    private synchronized void progress(Counts counts) {
        if (!draft.status().hasEnded()) {
            draft.state = State.RECORDING;
            draft.counts = counts;
            listener.accept(draft.status());
        }
    }

    private synchronized void end(Optional<String> problem) {
        draft.state = problem.isEmpty() ? State.DONE : State.FAILED;
        draft.problem = problem;
        listener.accept(draft.status());
    }
}
