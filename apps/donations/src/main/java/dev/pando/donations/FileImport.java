package dev.pando.donations;

import dev.pando.core.HybridClock;
import dev.pando.core.NodeName;
import dev.pando.core.Token;
import dev.pando.donations.files.DonationFile;
import dev.pando.donations.files.FileRow;
import dev.pando.donations.files.FileSummary;
import dev.pando.donations.files.TableRow;
import dev.pando.donations.files.TableRow.Gift;
import dev.pando.donations.files.TableRow.Rejected;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds out which donations of some files a ledger lacks, and gives them their ids.
///
/// ```java
/// var gifts = FileImport.read(files, "gifts", Overlap.ASK, (file, row) -> {});
/// gifts.compare(recordedOfThatSource);
/// try (Stream<Entry> missing = gifts.missing()) {
///     missing.forEach(ledger::record);
/// }
/// ```
///
/// [ImportRun] does this with many donations at a time.
///
/// Equal rows are distinct donations, so they are counted: a ledger that has two of them lacks the third. Files that
/// are read together are separate imports, whose equal rows add up. It needs about 20 bytes of memory for each distinct
/// donation. Not thread-safe.
public final class FileImport {

    /// What it means that the ledger has some of the donations already.
    public enum Overlap {
        /// Nobody knows yet.
        ASK,
        /// The same donations were saved again, with others: those that are missing are to be recorded.
        SAME,
        /// These are other donations that look the same, such as those of another month: all are to be recorded.
        OTHER
    }

    /// What a ledger has of the files.
    ///
    /// @param recorded donations that are in the ledger
    /// @param missing donations that are not
    /// @param inDoubt whether somebody has to say what the overlap means before the missing ones can be recorded
    public record Comparison(long recorded, long missing, boolean inDoubt) {

        static final Comparison EMPTY_LEDGER = new Comparison(0, 0, false);
    }

    /// What the ledger holds as the node of donations that came from files.
    public static final NodeName NODE = NodeName.of("import");

    private static final Pattern FORMER_ID = Pattern.compile("([0-9a-f]{16})[0-9a-f]{16}-[0-9]+");
    private static final Pattern ID = Pattern.compile("([0-9a-f]{16})[0-9a-f]{16}\\.([0-9]+)");
    private static final int HEXADECIMAL = 16;

    private final String source;
    private final Overlap overlap;
    private final GiftIds ids;
    private final ContentHasher hasher = new ContentHasher();
    private final Token token = new Token(HybridClock.stamp(Instant.now()), NODE, 1);

    /// By what the ledger holds as the worker of their donations, the same whoever saved the file.
    private final Map<String, DonationFile> files = new LinkedHashMap<>();

    private final FileSummary summary = new FileSummary();
    private boolean hasIds;

    /// By the hash of a donation: how many there are in the files …
    private HashCounts read = new HashCounts();

    /// … in the ledger, from earlier imports of the same files …
    private final HashCounts own = new HashCounts();

    /// … and from elsewhere, with the highest number in their ids.
    private final HashCounts others = new HashCounts();

    private final HashCounts highest = new HashCounts();

    private Comparison comparison = Comparison.EMPTY_LEDGER;

    private FileImport(String source, Overlap overlap) {
        this.source = TextChecks.requireLine("source", source, Entry.SOURCE_LENGTH_MAX);
        this.overlap = overlap;
        this.ids = new GiftIds(source);
    }

    /// Reads all files once.
    ///
    /// @param rows told of each row
    /// @throws IllegalArgumentException if a row has two meanings, or two files have the same donations
    public static FileImport read(
            List<DonationFile> files, String source, Overlap overlap, BiConsumer<DonationFile, TableRow> rows) {
        var result = new FileImport(source, overlap);
        files.forEach(file -> result.add(file, rows));
        return result;
    }

    private void add(DonationFile file, BiConsumer<DonationFile, TableRow> listener) {
        var content = new ContentHash[] {ContentHash.ZERO};
        var found = new FileSummary();
        try (Stream<TableRow> rows = rows(file)) {
            rows.forEach(row -> {
                if (row instanceof Rejected(FileRow place, String reason, boolean inDoubt) && inDoubt) {
                    throw new IllegalArgumentException(file.name() + ":" + place.line() + ": " + reason);
                }
                if (row instanceof Gift gift) {
                    ContentHash hash = hash(gift);
                    content[0] = content[0].plus(hash);
                    read.add(hash.high());
                }
                found.add(row);
                listener.accept(file, row);
            });
        }
        String worker = "file " + content[0];
        DonationFile same = files.putIfAbsent(worker, file);
        if (same == null || found.gifts() == 0) {
            summary.add(found);
        } else if (overlap == Overlap.OTHER) {
            files.put(worker + " " + files.size(), file);
            summary.add(found);
        } else if (overlap == Overlap.SAME) {
            read = new HashCounts();
            files.values().forEach(this::count);
        } else {
            throw new IllegalArgumentException(file.name() + ": has the same donations as " + same.name()
                    + ". Pass --overlap same if it is a copy, or --overlap other if these are further donations");
        }
    }

    private void count(DonationFile file) {
        try (Stream<Gift> gifts = gifts(file)) {
            gifts.forEach(gift -> read.add(hash(gift).high()));
        }
    }

    /// The rows of a file. A donation that no ledger can hold is a rejected row.
    private static Stream<TableRow> rows(DonationFile file) {
        return file.rows().map(row -> {
            if (row instanceof Gift gift) {
                try {
                    GiftIds.donation(gift, gift.id().orElse("new"));
                } catch (IllegalArgumentException e) {
                    return new Rejected(gift.row(), String.valueOf(e.getMessage()), false);
                }
            }
            return row;
        });
    }

    private static Stream<Gift> gifts(DonationFile file) {
        return rows(file).flatMap(row -> row instanceof Gift gift ? Stream.of(gift) : Stream.of());
    }

    /// An id of its own decides alone what a donation is.
    private ContentHash hash(Gift gift) {
        hasIds |= gift.id().isPresent();
        return gift.id().map(id -> hasher.hash(List.of(id))).orElseGet(() -> ids.hash(gift));
    }

    String source() {
        return source;
    }

    /// What is in the files.
    public FileSummary summary() {
        return summary;
    }

    /// Finds the donations that a ledger has already. To be called once, if at all. Only [ImportRun#compare] also
    /// finds those whose ids an erasure has replaced.
    ///
    /// @param recorded all entries of the source
    public Comparison compare(Stream<Entry> recorded) {
        return compare(recorded, Optional::empty);
    }

    Comparison compare(Stream<Entry> recorded, Supplier<Optional<ErasedIds>> erasedIds) {
        var former = new HashCounts();
        Map<String, List<Entry>> erased = new HashMap<>();
        recorded.forEach(entry -> {
            String id = entry.donation().id();
            ErasedIds.stem(id)
                    .ifPresent(stem ->
                            erased.computeIfAbsent(stem, _ -> new ArrayList<>()).add(entry));
            note(id, files.containsKey(entry.worker()), former);
        });
        if (!erased.isEmpty()) {
            erasedIds.get().ifPresent(keyed -> findErased(erased, keyed, former));
        }
        if (!former.isEmpty()) {
            findFormer(former);
        }
        comparison = compared();
        return comparison;
    }

    /// @param isOwn whether an import of one of these files has recorded the donation
    private void note(String id, boolean isOwn, HashCounts former) {
        String rest = id.startsWith(source + ":") ? id.substring(source.length() + 1) : "";
        Matcher current = ID.matcher(rest);
        Matcher old = FORMER_ID.matcher(rest);
        if (old.matches()) {
            former.add(Long.parseUnsignedLong(old.group(1), HEXADECIMAL));
        } else if (current.matches()) {
            found(isOwn, Long.parseUnsignedLong(current.group(1), HEXADECIMAL), Integer.parseInt(current.group(2)));
        } else {
            found(isOwn, hasher.hash(List.of(id)).high(), 0);
        }
    }

    /// A keyed hash cannot be reversed, so the files are read again, and each id that a row may have had is hashed.
    ///
    /// @param erased by the stems of their ids
    private void findErased(Map<String, List<Entry>> erased, ErasedIds keyed, HashCounts former) {
        List<String> ownWorkers = files.keySet().stream().map(keyed::hash).toList();
        try (Stream<Gift> gifts = files.values().stream().flatMap(FileImport::gifts)) {
            gifts.flatMap(gift -> Stream.of(
                            ids.id(ids.hash(gift), 1),
                            ids.id(hasher.hash(gift.row().cells()), 1)))
                    .forEach(sibling -> keyed.replacement(sibling)
                            .flatMap(ErasedIds::stem)
                            .map(erased::remove)
                            .orElse(List.of())
                            .forEach(entry -> note(
                                    ErasedIds.original(entry.donation().id(), sibling),
                                    ownWorkers.contains(entry.worker()),
                                    former)));
        }
    }

    /// Where the first donations stand that the ledger has from elsewhere, each as `FILE:LINE`.
    public List<String> overlapping(int max) {
        return files.values().stream()
                .flatMap(file -> gifts(file)
                        .filter(gift -> others.count(hash(gift).high()) > 0)
                        .map(gift -> file.name() + ":" + gift.row().line()))
                .limit(max)
                .toList();
    }

    private void found(boolean isOwn, long hash, int number) {
        if (read.count(hash) == 0) {
            return;
        }
        if (isOwn) {
            own.add(hash);
        } else {
            others.add(hash);
            highest.raise(hash, number);
        }
    }

    /// Release 0.1 made ids of the cells as they are written, so the files are read again for these.
    private void findFormer(HashCounts former) {
        var taken = new HashCounts();
        for (DonationFile file : files.values()) {
            try (Stream<Gift> gifts = gifts(file)) {
                gifts.forEach(gift -> {
                    long cells = hasher.hash(gift.row().cells()).high();
                    if (taken.count(cells) < former.count(cells)) {
                        taken.add(cells);
                        others.add(hash(gift).high());
                    }
                });
            }
        }
    }

    private Comparison compared() {
        var sums = new long[3];
        read.forEach((hash, count) -> {
            int ours = Math.min(count, own.count(hash));
            int theirs = Math.min(count - ours, others.count(hash));
            sums[0] += ours;
            sums[1] += theirs;
            sums[2] += count - ours - theirs;
        });
        return switch (overlap) {
            case OTHER -> new Comparison(sums[0], sums[1] + sums[2], false);
            case SAME -> new Comparison(sums[0] + sums[1], sums[2], false);
            case ASK -> new Comparison(sums[0] + sums[1], sums[2], !hasIds && sums[1] > 0 && sums[2] > 0);
        };
    }

    /// The donations to record, in the order of the files: those that the ledger lacks, and few others.
    ///
    /// An import that was interrupted gives the same ids when it is run again.
    ///
    /// @throws IllegalStateException if it is in doubt which they are
    public Stream<Entry> missing() {
        if (comparison.inDoubt()) {
            throw new IllegalStateException("somebody has to say first what the overlap means");
        }
        var seen = new HashCounts();
        return files.entrySet().stream()
                .flatMap(file -> gifts(file.getValue()).flatMap(gift -> entry(gift, file.getKey(), seen)));
    }

    /// All donations, each under the id that it has in a ledger, or would get.
    ///
    /// @param isRecorded whether the ledger has an id
    public Stream<Donation> all(Predicate<String> isRecorded) {
        var seen = new HashCounts();
        var former = new RowIds(source);
        return files.values().stream().flatMap(FileImport::gifts).map(gift -> {
            ContentHash hash = hash(gift);
            int number = seen.add(hash.high());
            String cells = former.next(gift.row().cells());
            return GiftIds.donation(
                    gift, gift.id().orElseGet(() -> isRecorded.test(cells) ? cells : ids.id(hash, number)));
        });
    }

    private Stream<Entry> entry(Gift gift, String worker, HashCounts seen) {
        ContentHash hash = hash(gift);
        int number = seen.add(hash.high());
        int count = read.count(hash.high());
        int passed = overlap == Overlap.OTHER && !hasIds ? 0 : Math.min(count, others.count(hash.high()));
        if (number <= passed || own.count(hash.high()) + passed >= count) {
            return Stream.empty();
        }
        Donation donation = GiftIds.donation(
                gift, gift.id().orElseGet(() -> ids.id(hash, highest.count(hash.high()) + number - passed)));
        return Stream.of(new Entry(donation, Zakat.of(donation.amount()), source, NODE.toString(), worker, token));
    }
}
