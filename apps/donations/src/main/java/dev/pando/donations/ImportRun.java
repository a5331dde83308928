package dev.pando.donations;

import dev.pando.donations.FileImport.Comparison;
import java.time.Duration;
import java.util.Iterator;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Records in a ledger the donations of some files that it lacks.
///
/// ```java
/// var run = new ImportRun(ledger, FileImport.read(files, "gifts", Overlap.ASK, (file, row) -> {}));
/// if (!run.compare().inDoubt()) {
///     ImportRun.Counts counts = run.record(now -> {});
/// }
/// ```
///
/// Each donation is recorded once. A run that was interrupted or has failed goes on when the same files are imported
/// again.
public final class ImportRun {

    /// A ledger commits donations that wait together.
    private static final int PARALLEL = 1_000;

    private static final int STEP = 1_000;

    /// How often a donation is tried while the ledger is away, each time for as long as the ledger waits.
    private static final int TRIES = 30;

    private static final Duration PAUSE = Duration.ofSeconds(1);

    private final Ledger ledger;
    private final FileImport files;
    private final AtomicLong recorded = new AtomicLong();
    private final AtomicLong known = new AtomicLong();
    private final AtomicLong different = new AtomicLong();
    private final AtomicLong tried = new AtomicLong();
    private final AtomicReference<@Nullable RuntimeException> failure = new AtomicReference<>();

    /// What has become of the donations.
    ///
    /// @param recorded those that were not in the ledger before
    /// @param known those that were
    /// @param different those whose id the ledger has with another donation
    public record Counts(long recorded, long known, long different) {

        public long done() {
            return recorded + known + different;
        }
    }

    public ImportRun(Ledger ledger, FileImport files) {
        this.ledger = ledger;
        this.files = files;
    }

    /// Finds out which of the donations the ledger has. To be called once, before [#record].
    public Comparison compare() {
        try (Stream<Entry> entries = ledger.entries(DonationQuery.all().source(files.source()))) {
            Comparison comparison = files.compare(entries, ledger::erasedIds);
            known.set(comparison.recorded());
            return comparison;
        }
    }

    /// Records the others, many at a time.
    ///
    /// @param listener told after each thousand donations, by any thread
    /// @throws LedgerException if the ledger refuses one, or stays away for minutes
    /// @throws InterruptedException if the calling thread is interrupted; some of the donations are recorded
    public Counts record(Consumer<Counts> listener) throws InterruptedException {
        var room = new Semaphore(PARALLEL);
        try (Stream<Entry> missing = files.missing();
                ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            try {
                Iterator<Entry> rest = missing.iterator();
                while (failure.get() == null && rest.hasNext()) {
                    Entry entry = rest.next();
                    room.acquire();
                    threads.execute(() -> {
                        try {
                            record(entry, listener);
                        } finally {
                            room.release();
                        }
                    });
                }
                room.acquire(PARALLEL);
            } finally {
                // After an interrupt, there are some that wait for the ledger.
                threads.shutdownNow();
            }
        }
        RuntimeException thrown = failure.get();
        if (thrown != null) {
            throw thrown;
        }
        // Those that were left out are in the ledger.
        long others = recorded.get() + different.get();
        return new Counts(recorded.get(), files.summary().gifts() - others, different.get());
    }

    private void record(Entry entry, Consumer<Counts> listener) {
        try {
            switch (recording(entry)) {
                case Recording.Recorded() -> recorded.incrementAndGet();
                case Recording.Duplicate(Entry _, boolean sameContent) ->
                    (sameContent ? known : different).incrementAndGet();
                case Recording.Refused _ ->
                    throw new LedgerException(
                            "donation " + entry.donation().id() + " is being recorded by somebody else");
            }
            if (tried.incrementAndGet() % STEP == 0) {
                listener.accept(new Counts(recorded.get(), known.get(), different.get()));
            }
        } catch (RuntimeException e) {
            failure.compareAndSet(null, e);
        }
    }

    private Recording recording(Entry entry) {
        for (int i = 1; ; i++) {
            try {
                return ledger.record(entry);
            } catch (LedgerException e) {
                if (!e.isTemporary() || i == TRIES || !pause()) {
                    throw e;
                }
            }
        }
    }

    /// Returns `false` at once on an interrupted thread: the import is being ended.
    private static boolean pause() {
        try {
            Thread.sleep(PAUSE);
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
