package dev.pando.donations.internal.imports;

import dev.pando.donations.Adjustment;
import dev.pando.donations.Donation;
import dev.pando.donations.Entry;
import dev.pando.donations.FileImport.Overlap;
import dev.pando.donations.internal.imports.RecordedRefunds.Recorded;
import dev.pando.donations.internal.imports.RefundPlan.NewRefund;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.joda.money.Money;

/// Finds out which refunds of the files a ledger has, and the donation of each other one.
///
/// A refund that names a known donation goes there. Any other goes to an earlier donation of the same donor and source:
/// first to one with the same amount and region, else to one that has enough left. Memory grows with the refunds
/// and not with the donations, which are streamed past the open refunds. Not thread-safe.
final class RefundMatcher {

    /// Dates without a time or a zone can put a refund a little before its donation.
    private static final Duration CLOCK_ERROR_MAX = Duration.ofDays(1);

    private final ImportFiles files;
    private final LedgerView ledger;
    private final History history;
    private final RecordedRefunds recorded;
    private final RowDonations rowDonations;
    private final RefundPlan plan = new RefundPlan();

    /// The ids by which refunds name donations, each as `source\nid` …
    private final Set<String> references = new HashSet<>();

    /// … and the donations that they mean.
    private final Map<String, Donation> payments = new HashMap<>();

    /// By the id of a donation: the sum of its planned refunds.
    private final Map<String, Money> planned = new HashMap<>();

    private final Set<String> plannedIds = new HashSet<>();

    /// The refunds that still need a donation: by donor and currency, then by amount, then by time.
    private final Map<String, NavigableMap<Money, NavigableMap<Instant, List<FileRefund>>>> open = new HashMap<>();

    RefundMatcher(ImportFiles files, LedgerView ledger, History history) {
        this.files = files;
        this.ledger = ledger;
        this.history = history;
        this.rowDonations = new RowDonations(files);
        this.recorded = new RecordedRefunds(files.refunds().isEmpty() ? LedgerView.EMPTY : ledger);
        files.refunds().forEach(refund -> reference(refund).ifPresent(references::add));
    }

    private static Optional<String> reference(FileRefund refund) {
        return refund.payment().map(id -> refund.source() + "\n" + id);
    }

    /// To be called with each donation of the files before [#plan].
    void see(Match match) {
        rowDonations.see(match);
        if (references.isEmpty() || match.entry().isEmpty()) {
            return;
        }
        match.donated().gift().id().ifPresent(id -> {
            var file = match.file().file();
            var row = match.donated().row();
            String reference = ExportCells.text(file, row, "source").orElse(files.source()) + "\n"
                    + ExportCells.exact(file, row, "id", id);
            if (references.contains(reference)) {
                payments.putIfAbsent(reference, match.entry().get().donation());
            }
        });
    }

    /// @param donations the new donations of the files and those of the ledger, each time that it is called
    RefundPlan plan(ContentMatcher content, IdMatcher ids, Supplier<Stream<Donation>> donations) {
        findPayments(ids);
        if (rowDonations.hasKnown()) {
            try (Stream<Entry> paired = content.paired(ledger.entries(files.source()))) {
                rowDonations.findKnown(paired, content::hash, this::left);
            }
        }
        List<FileRefund> rest = new ArrayList<>();
        Set<String> seen = new HashSet<>();
        // Ids first, so that no other row takes a recorded refund by its content.
        for (FileRefund refund : files.refunds()) {
            boolean isRepeated = (refund.isRepeated()
                            && payment(refund).filter(_ -> refund.cumulative()).isEmpty())
                    || refund.id()
                            .filter(id -> !seen.add(refund.source() + "\n" + id + "\n" + refund.amount()))
                            .isPresent();
            Optional<Recorded> same = isRepeated ? Optional.empty() : pairById(refund);
            if (isRepeated || same.isPresent()) {
                known(refund, same);
            } else {
                rest.add(refund);
            }
        }
        rest.forEach(this::place);
        offer(donations, true);
        offer(donations, false);
        open.values().stream()
                .flatMap(amounts -> amounts.values().stream())
                .flatMap(times -> times.values().stream())
                .flatMap(List::stream)
                .sorted(Comparator.comparingInt(FileRefund::file).thenComparingLong(FileRefund::line))
                .forEach(this::giveUp);
        return plan;
    }

    /// Looks in the ledger for the named donations that the files do not have.
    private void findPayments(IdMatcher ids) {
        files.refunds().stream()
                .filter(refund ->
                        refund.payment().isPresent() && payment(refund).isEmpty())
                .gather(Gatherers.windowFixed(ImportPlan.LOOKUP_ROWS))
                .forEach(refunds -> {
                    Map<String, Entry> found = ledger.find(refunds.stream()
                            .flatMap(refund -> candidates(ids, refund))
                            .toList());
                    refunds.forEach(refund -> candidates(ids, refund)
                            .flatMap(id -> Optional.ofNullable(found.get(id)).stream())
                            .filter(entry -> mayBelong(refund, entry))
                            .findFirst()
                            .ifPresent(entry -> payments.put(reference(refund).orElseThrow(), entry.donation())));
                });
    }

    /// Ids restart, so a donation of another source must have the donor too.
    private static boolean mayBelong(FileRefund refund, Entry entry) {
        return entry.source().equals(refund.source())
                || GiftIds.normalised(entry.donation().donor().name()).equals(refund.donor());
    }

    private static Stream<String> candidates(IdMatcher ids, FileRefund refund) {
        return ids.candidates(refund.source(), refund.payment().orElseThrow()).stream();
    }

    private Optional<Donation> payment(FileRefund refund) {
        return reference(refund).map(payments::get).or(() -> rowDonations.of(refund));
    }

    private Optional<Recorded> pairById(FileRefund refund) {
        Optional<String> donationId = payment(refund).map(Donation::id);
        return refund.id()
                .flatMap(id -> recorded.pairById(qualified(refund, id), refund, donationId)
                        .or(() -> recorded.pairById(id, refund, donationId)));
    }

    private String qualified(FileRefund refund, String id) {
        return IdMatcher.qualified(files, refund.source(), id);
    }

    private void place(FileRefund refund) {
        Optional<Donation> payment = payment(refund);
        if (refund.cumulative() && payment.isPresent()) {
            placeCumulative(refund, payment.get());
            return;
        }
        boolean wasRecorded = history.wasRecorded(refund);
        Optional<Recorded> same = files.overlap() == Overlap.OTHER && !wasRecorded
                ? Optional.empty()
                : payment.isPresent()
                        ? recorded.pairByDonation(refund, payment.get().id())
                        : recorded.pairByDonor(refund);
        if (wasRecorded || same.isPresent()) {
            known(refund, same);
            if (!wasRecorded && payment.isEmpty()) {
                plan.equal.add(placeOf(refund));
            }
        } else if (payment.isPresent()) {
            add(refund, refund.amount(), payment.get());
        } else {
            open.computeIfAbsent(refund.donor() + refund.amount().getCurrencyUnit(), _ -> new TreeMap<>())
                    .computeIfAbsent(refund.amount(), _ -> new TreeMap<>())
                    .computeIfAbsent(refund.time().orElse(Instant.MAX), _ -> new ArrayList<>())
                    .add(refund);
        }
    }

    /// A later download shows the sum of more refunds, so only the difference is new.
    private void placeCumulative(FileRefund refund, Donation donation) {
        if (!donation.amount().isSameCurrency(refund.amount())) {
            add(refund, refund.amount(), donation);
            return;
        }
        Money covered = refund.amount();
        for (Recorded part : recorded.of(donation.id())) {
            covered = covered.minus(part.amount());
            if (!covered.isNegative()) {
                plan.pairedIds.add(part.id());
            }
        }
        Money before = donation.amount().minus(left(donation));
        if (!before.isLessThan(refund.amount())) {
            plan.known.add(refund.amount());
        } else if (refund.amount().isGreaterThan(donation.amount())) {
            add(refund, refund.amount(), donation);
        } else {
            add(refund, refund.amount().minus(before), donation);
            if (before.isPositive()) {
                plan.known.add(0, before);
            }
        }
    }

    /// @param exactly whether a refund takes only a donation of its own amount and region
    private void offer(Supplier<Stream<Donation>> donations, boolean exactly) {
        if (open.isEmpty()) {
            return;
        }
        try (Stream<Donation> all = donations.get()) {
            all.takeWhile(_ -> !open.isEmpty()).forEach(donation -> {
                Optional<FileRefund> refund = take(donation, exactly);
                while (refund.isPresent()) {
                    add(refund.get(), refund.get().amount(), donation);
                    refund = take(donation, exactly);
                }
            });
        }
    }

    /// The largest open refund that fits a donation, and of these the earliest.
    private Optional<FileRefund> take(Donation donation, boolean exactly) {
        String key =
                GiftIds.normalised(donation.donor().name()) + donation.amount().getCurrencyUnit();
        var amounts = open.get(key);
        if (amounts == null) {
            return Optional.empty();
        }
        Money left = left(donation);
        var fitting = exactly ? amounts.subMap(left, true, left, true) : amounts.headMap(left, true);
        for (var times : fitting.descendingMap().values()) {
            for (List<FileRefund> refunds :
                    times.tailMap(donation.time().minus(CLOCK_ERROR_MAX)).values()) {
                Optional<FileRefund> found = refunds.stream()
                        .filter(refund -> !exactly || refund.region().equals(donation.region()))
                        .findFirst();
                if (found.isPresent()) {
                    FileRefund refund = found.get();
                    refunds.remove(refund);
                    times.remove(refund.time().orElse(Instant.MAX), List.of());
                    amounts.remove(refund.amount(), Map.of());
                    open.remove(key, Map.of());
                    return found;
                }
            }
        }
        return Optional.empty();
    }

    private Money left(Donation donation) {
        Money left = donation.amount()
                .minus(recorded.of(donation.id()).stream().map(Recorded::amount).toList());
        Money more = planned.get(donation.id());
        return more == null ? left : left.minus(more);
    }

    private void add(FileRefund refund, Money amount, Donation donation) {
        Money left = left(donation);
        if (!left.isSameCurrency(amount) || left.isLessThan(amount)) {
            unmatched(refund, "only " + left + " is left of the refunded donation");
            return;
        }
        String id = refund.id().stream()
                .flatMap(own -> Stream.of(own, qualified(refund, own)))
                .filter(candidate -> !recorded.has(candidate) && !plannedIds.contains(candidate))
                .findFirst()
                .orElseGet(() -> RecordedRefunds.GENERATED + UUID.randomUUID());
        plannedIds.add(id);
        planned.merge(donation.id(), amount, Money::plus);
        plan.missing.add(new NewRefund(
                refund.file(),
                refund.line(),
                new Adjustment(id, donation.id(), amount, refund.reason()),
                refund.time().orElse(Donation.TIME_UNKNOWN),
                left.minus(amount)));
    }

    private void giveUp(FileRefund refund) {
        Optional<Recorded> erased = recorded.pairWithErasedDonor(refund);
        if (erased.isPresent()) {
            known(refund, erased);
        } else {
            unmatched(refund, "no earlier donation of this donor and source has that much left");
        }
    }

    private void known(FileRefund refund, Optional<Recorded> same) {
        plan.known.add(refund.amount());
        same.ifPresent(row -> plan.pairedIds.add(row.id()));
    }

    private void unmatched(FileRefund refund, String why) {
        plan.unmatched.add(refund.amount());
        plan.notes.add(placeOf(refund) + ": a refund of " + refund.amount() + " is not recorded: " + why);
    }

    private String placeOf(FileRefund refund) {
        return files.files().get(refund.file()).place(refund.line());
    }
}
