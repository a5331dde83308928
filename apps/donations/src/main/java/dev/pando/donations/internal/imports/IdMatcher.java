package dev.pando.donations.internal.imports;

import dev.pando.donations.Donation;
import dev.pando.donations.Donor;
import dev.pando.donations.Entry;
import dev.pando.donations.FileImport.Overlap;
import dev.pando.donations.files.FileItem.Donated;
import dev.pando.donations.internal.imports.Match.Verdict;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Compares donations that have ids with a ledger, in one pass over the files.
///
/// Ids are unique in the whole ledger, but receipt numbers restart each year and at each branch. A donation keeps
/// its id if that is free, as in the releases, and otherwise gets `source:id`.
final class IdMatcher {

    private static final int ID_LENGTH_MAX = 200;

    /// A corrected time zone moves a donation by less.
    private static final Duration ZONE_ERROR_MAX = Duration.ofDays(2);

    private final ImportFiles files;
    private final Optional<ErasedIds> keyed;

    /// By the hash of an id: 31 bits of the hash of the first row that has it.
    private final HashCounts seen = new HashCounts();

    IdMatcher(ImportFiles files, Optional<ErasedIds> keyed) {
        this.files = files;
        this.keyed = keyed;
    }

    static String qualified(ImportFiles files, String source, String id) {
        String qualified = source + ":" + id;
        return qualified.length() <= ID_LENGTH_MAX ? qualified : source + ":" + files.hashOfId(id);
    }

    /// The ids under which the ledger may have a donation, the most specific first.
    List<String> candidates(String source, String id) {
        List<String> ids = new ArrayList<>(List.of(qualified(files, source, id), id));
        keyed.flatMap(erased -> erased.replacement(id)).ifPresent(ids::add);
        return ids;
    }

    /// The donation under the id that its file gives it.
    Entry entry(ImportFile file, Donated donated) {
        String id = donated.gift().id().orElseThrow();
        return files.entry(file, donated, ExportCells.exact(file.file(), donated.row(), "id", id));
    }

    /// @param recorded has all [#candidates] that the ledger has
    Match next(ImportFile file, Donated donated, Map<String, Entry> recorded) {
        Entry entry = entry(file, donated);
        String id = entry.donation().id();
        long key = files.hashOfId(entry.source() + "\n" + id).high();
        int content = (int) (files.ids().hash(donated.gift()).low() >>> (Integer.SIZE + 1)) | 1;
        if (seen.count(key) != 0) {
            return new Match(
                    file, donated, seen.count(key) == content ? Verdict.KNOWN : Verdict.DIFFERENT, Optional.empty());
        }
        seen.raise(key, content);
        List<Entry> rivals = candidates(entry.source(), id).stream()
                .flatMap(candidate -> Optional.ofNullable(recorded.get(candidate)).stream())
                .toList();
        // An export may have both `id` and `source:id`, and its ids are the ledger's own.
        boolean isFreeInExport = donated.source().isPresent()
                && rivals.stream()
                        .noneMatch(rival ->
                                rival.donation().id().equals(id) || mayBeSame(rival.donation(), entry.donation()));
        if (rivals.isEmpty() || isFreeInExport) {
            return new Match(file, donated, Verdict.NEW, Optional.of(entry));
        }
        boolean isOther = files.overlap() == Overlap.OTHER;
        for (Entry rival : rivals) {
            boolean isOurs = rival.source().equals(entry.source());
            if ((isOurs || !isOther) && isSame(rival.donation(), entry.donation())) {
                return new Match(file, donated, isOurs ? Verdict.KNOWN : Verdict.OTHER_SOURCE, Optional.of(rival));
            }
        }
        Entry rival = rivals.getFirst();
        String qualified = qualified(files, entry.source(), id);
        boolean hasRestarted = !rival.source().equals(entry.source()) && !mayBeSame(rival.donation(), entry.donation());
        return (hasRestarted || isOther) && !recorded.containsKey(qualified)
                ? new Match(file, donated, Verdict.NEW_ID, Optional.of(files.entry(file, donated, qualified)))
                : new Match(file, donated, Verdict.DIFFERENT, Optional.of(rival));
    }

    /// Spreadsheets drop seconds, so the day is enough.
    private static boolean isSame(Donation recorded, Donation read) {
        return mayBeSame(recorded, read)
                && GiftIds.normalised(recorded.region()).equals(GiftIds.normalised(read.region()))
                && recorded.time()
                        .truncatedTo(ChronoUnit.DAYS)
                        .equals(read.time().truncatedTo(ChronoUnit.DAYS));
    }

    /// Whether other options could explain the difference. An erased donor could be anybody.
    private static boolean mayBeSame(Donation recorded, Donation read) {
        boolean isSameDonor = recorded.donor().equals(Donor.ERASED)
                || read.donor().equals(Donor.ERASED)
                || GiftIds.normalised(recorded.donor().name())
                        .equals(GiftIds.normalised(read.donor().name()));
        boolean isSameTime = recorded.time().equals(Donation.TIME_UNKNOWN)
                || read.time().equals(Donation.TIME_UNKNOWN)
                || Duration.between(recorded.time(), read.time()).abs().compareTo(ZONE_ERROR_MAX) < 0;
        return isSameDonor && isSameTime && recorded.amount().equals(read.amount());
    }
}
