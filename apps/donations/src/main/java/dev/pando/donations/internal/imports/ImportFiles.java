package dev.pando.donations.internal.imports;

import dev.pando.core.HybridClock;
import dev.pando.core.Token;
import dev.pando.donations.Adjustment;
import dev.pando.donations.Donation;
import dev.pando.donations.DonationQuery;
import dev.pando.donations.Entry;
import dev.pando.donations.FileImport;
import dev.pando.donations.FileImport.Overlap;
import dev.pando.donations.Zakat;
import dev.pando.donations.files.Accounts;
import dev.pando.donations.files.DonationFile;
import dev.pando.donations.files.FileItem;
import dev.pando.donations.files.FileItem.Donated;
import dev.pando.donations.files.FileItem.Refunded;
import dev.pando.donations.files.FileItem.Rejected;
import dev.pando.donations.files.FileRow;
import dev.pando.donations.files.FileSummary;
import dev.pando.donations.files.TableRow.Gift;
import dev.pando.donations.internal.imports.Numbering.Position;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The files of an import, and what one pass over them has found. Holds the refunds, and a hash for each distinct
/// donation. Not thread-safe.
public final class ImportFiles {

    private static final String REASON = "imported";

    private final String source;
    private final Overlap overlap;
    private final GiftIds ids;
    private final ContentHasher hasher = new ContentHasher();
    private final Token token = new Token(HybridClock.stamp(Instant.now()), FileImport.NODE, 1);

    private final List<ImportFile> files = new ArrayList<>();
    private final List<FileRefund> refunds = new ArrayList<>();
    private final Accounts accounts = new Accounts();
    private final FileSummary summary = new FileSummary();
    private final Numbering counts;
    private final LookAlikes.Filter filter = new LookAlikes.Filter();
    private final Places shared = new Places();
    private ContentHash content;
    private boolean hasIds;

    /// Reads all files once.
    ///
    /// @throws IllegalArgumentException if a row has two meanings, or two files have the same donations
    public ImportFiles(
            List<DonationFile> given, String source, Overlap overlap, BiConsumer<DonationFile, FileItem> listener) {
        this.source = source;
        this.overlap = overlap;
        this.ids = new GiftIds(source);
        this.counts = numbering();
        this.content = hasher.hash(List.of(source));
        given.forEach(file -> new Pass(file).run(listener));
    }

    /// The first pass over one file.
    private final class Pass {
        private final DonationFile file;
        private final Accounts found = new Accounts();
        private final FileSummary rows = new FileSummary();
        private final List<FileRefund> refunded = new ArrayList<>();
        private ContentHash donations = ContentHash.ZERO;
        private ContentHash cells = ContentHash.ZERO;
        private long line;
        private long lastHash;

        Pass(DonationFile file) {
            this.file = file;
        }

        void run(BiConsumer<DonationFile, FileItem> listener) {
            try (Stream<FileItem> items = items(file)) {
                items.forEach(item -> {
                    add(item);
                    listener.accept(file, item);
                });
            }
            // Corrected rejects may equal all that was recorded of their file, and are still not that file.
            ContentHash identity = file.isRejects() ? cells : donations;
            String worker = "file " + identity;
            Optional<ImportFile> copy = files.stream()
                    .filter(other -> rows.gifts() > 0 && other.worker().equals(worker))
                    .findFirst();
            if (copy.isPresent() && overlap == Overlap.ASK) {
                throw new IllegalArgumentException(file.name() + ": has the same donations as "
                        + copy.get().file().name()
                        + ". Pass --overlap same if it is a copy, or --overlap other if these are further donations");
            }
            boolean isFurther = copy.isPresent() && overlap == Overlap.OTHER;
            files.add(new ImportFile(
                    files.size(), file, isFurther ? worker + " " + files.size() : worker, cells.toString()));
            content = content.plus(identity);
            refunds.addAll(refunded);
            accounts.add(found);
            if (copy.isEmpty() || isFurther) {
                summary.add(rows);
            }
        }

        private void add(FileItem item) {
            FileRow row = item.row();
            if (row.line() != line) {
                line = row.line();
                cells = hasher.hash(List.of(line + " " + cells, String.join("\0", row.cells())));
            }
            switch (item) {
                case Donated donated -> add(donated.gift());
                case Refunded refund -> add(refund);
                case Rejected rejected
                when rejected.inDoubt() ->
                    throw new IllegalArgumentException(file.name() + ":" + line + ": " + rejected.reason());
                default -> {}
            }
            found.add(item);
            rows.add(item.asTableRow());
        }

        private void add(Gift gift) {
            hasIds |= gift.id().isPresent();
            ContentHash hash = hash(gift);
            lastHash = hash.high();
            donations = donations.plus(hash);
            filter.add(gift);
            count(hash, gift.id().isEmpty() && gift.time().isPresent());
        }

        private void add(Refunded refund) {
            String donor = GiftIds.normalised(refund.donor());
            ContentHash hash = hasher.hash(List.of(
                    "refund",
                    donor,
                    refund.amount().toString(),
                    refund.time()
                            .map(time -> time.truncatedTo(ChronoUnit.DAYS).toString())
                            .orElse(""),
                    refund.id().orElse(""),
                    refund.payment().orElse("")));
            content = content.plus(hash);
            Position position = count(
                    hash,
                    refund.id().isEmpty()
                            && !refund.cumulative()
                            && refund.time().isPresent());
            FileRow row = refund.row();
            refunded.add(new FileRefund(
                    files.size(),
                    line,
                    donor,
                    refund.amount(),
                    GiftIds.shortened(refund.region()),
                    refund.time(),
                    refund.id().map(id -> ExportCells.exact(file, row, "id", id)),
                    refund.payment().map(id -> ExportCells.exact(file, row, "refund_of", id)),
                    refund.cumulative(),
                    refund.cumulative() && refund.payment().isEmpty()
                            ? OptionalLong.of(lastHash)
                            : OptionalLong.empty(),
                    refund.payment()
                            .flatMap(_ -> ExportCells.text(file, row, "source"))
                            .orElse(source),
                    reason(file, row),
                    position.isRepeated()));
        }

        /// Equal rows without a time in two files are the monthly gifts of one donor. With a time, they are
        /// suspect.
        private Position count(ContentHash hash, boolean isSuspectIfShared) {
            Position position = counts.next(files.size(), hash.high());
            if (position.isShared() && isSuspectIfShared) {
                shared.add(file.name() + ":" + line);
            }
            return position;
        }
    }

    private static String reason(DonationFile file, FileRow row) {
        return ExportCells.text(file, row, "reason").orElse(REASON);
    }

    /// The items of a file. A donation or refund that no ledger can hold is rejected.
    static Stream<FileItem> items(DonationFile file) {
        return file.items().map(item -> switch (item) {
            case Donated(Gift gift, Optional<String> source) -> {
                try {
                    GiftIds.donation(gift, gift.id().orElse("new"));
                    source.ifPresent(DonationQuery.all()::source);
                    yield item;
                } catch (IllegalArgumentException e) {
                    yield new Rejected(item.row(), String.valueOf(e.getMessage()), Optional.of(gift.amount()), false);
                }
            }
            case Refunded refund -> {
                try {
                    var _ = new Adjustment(
                            refund.id().orElse("new"),
                            refund.payment().orElse("new"),
                            refund.amount(),
                            reason(file, item.row()));
                    yield item;
                } catch (IllegalArgumentException e) {
                    yield new Rejected(
                            item.row(),
                            String.valueOf(e.getMessage()),
                            Optional.of(refund.amount().negated()),
                            false);
                }
            }
            default -> item;
        });
    }

    /// An id of its own decides alone which donation a row is.
    ContentHash hash(Gift gift) {
        return gift.id().map(this::hashOfId).orElseGet(() -> ids.hash(gift));
    }

    ContentHash hashOfId(String id) {
        return hasher.hash(List.of(id));
    }

    /// The hash in the ids of release 0.1.
    ContentHash hashOfCells(Gift gift) {
        return hasher.hash(gift.row().cells());
    }

    /// The ledger's row for a donation.
    Entry entry(ImportFile file, Donated donated, String id) {
        Donation donation = GiftIds.donation(donated.gift(), id);
        if (donated.source().isEmpty()) {
            return new Entry(
                    donation, Zakat.of(donation.amount()), source, FileImport.NODE.toString(), file.worker(), token);
        }
        return new Entry(
                ExportCells.exact(file.file(), donated.row(), donation),
                ExportCells.zakat(file.file(), donated.row(), donation.amount()).orElse(Zakat.of(donation.amount())),
                ExportCells.exact(
                        file.file(), donated.row(), "source", donated.source().get()),
                FileImport.NODE.toString(),
                file.worker(),
                token);
    }

    /// All donations, each under the id that it has in a ledger, or would get in an empty one.
    public Stream<Donation> all(Predicate<String> isRecorded) {
        Numbering numbering = numbering();
        var former = new RowIds(source);
        return files.stream()
                .flatMap(file -> file.donations().map(Donated::gift).flatMap(gift -> {
                    ContentHash hash = hash(gift);
                    Position position = numbering.next(file.index(), hash.high());
                    if (position.isRepeated()) {
                        return Stream.empty();
                    }
                    String cells = former.next(gift.row().cells());
                    return Stream.of(GiftIds.donation(
                            gift,
                            gift.id()
                                    .orElseGet(
                                            () -> isRecorded.test(cells) ? cells : ids.id(hash, position.number()))));
                }));
    }

    Numbering numbering() {
        return new Numbering(overlap == Overlap.SAME);
    }

    /// How many donations of the files have a hash.
    int count(long hash) {
        return counts.count(hash);
    }

    GiftIds ids() {
        return ids;
    }

    boolean hasIds() {
        return hasIds;
    }

    LookAlikes.Filter filter() {
        return filter;
    }

    /// The rows with a time and without an id that an earlier file has too.
    Places shared() {
        return shared;
    }

    List<FileRefund> refunds() {
        return refunds;
    }

    public List<ImportFile> files() {
        return files;
    }

    public String source() {
        return source;
    }

    public Overlap overlap() {
        return overlap;
    }

    /// Equal for two imports of the same donations and refunds under the same source.
    public String content() {
        return content.toString();
    }

    public Accounts accounts() {
        return accounts;
    }

    public FileSummary summary() {
        return summary;
    }
}
