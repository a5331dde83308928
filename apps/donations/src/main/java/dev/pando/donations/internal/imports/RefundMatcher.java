package dev.pando.donations.internal.imports;

import dev.pando.donations.Adjustment;
import dev.pando.donations.Donation;
import dev.pando.donations.Donor;
import dev.pando.donations.Entry;
import dev.pando.donations.FileImport.Overlap;
import dev.pando.donations.internal.imports.RecordedRefunds.Recorded;
import dev.pando.donations.internal.imports.RefundPlan.NewRefund;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;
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

    /// A provider may list a donation without its fee, and refund more than that.
    static final String FEES_HINT = "If a refund exceeds its donation, the amounts may be net of fees";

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
    private final Set<FileRefund> unplaced = Collections.newSetFromMap(new IdentityHashMap<>());

    RefundMatcher(ImportFiles files, LedgerView ledger, History history) {
        this.files = files;
        this.ledger = ledger;
        this.history = history;
        this.rowDonations = new RowDonations(files);
        this.recorded = new RecordedRefunds(files.refunds.isEmpty() ? LedgerView.EMPTY : ledger);
        files.refunds.forEach(refund -> reference(refund).ifPresent(references::add));
    }

    private static Optional<String> reference(FileRefund refund) {
        return refund.payment().map(id -> refund.source() + "\n" + id);
    }

    /// To be called with each donation of the files before [#plan].
    void see(Match match) {
        rowDonations.see(match);
        if (!references.isEmpty()
                && match.entry().isPresent()
                && match.gift().id().isPresent()) {
            Entry read = files.entry(match.file(), match.donated());
            String reference = read.source() + "\n" + read.donation().id();
            if (references.contains(reference)) {
                payments.putIfAbsent(reference, match.entry().get().donation());
            }
        }
    }

    /// @param donations the new donations of the files and those of the ledger, each time that it is called
    RefundPlan plan(ContentMatcher content, IdMatcher ids, Supplier<Stream<Donation>> donations) {
        findPayments(ids);
        rowDonations.findKnown(content, ledger, this::left);
        // The surest pairs come first, so that no other row takes their recorded refunds.
        Set<String> seen = new HashSet<>();
        List<FileRefund> rest = new ArrayList<>(files.refunds);
        rest.removeIf(refund -> known(refund, isRepeated(refund, seen) || pairById(refund)));
        List<FileRefund> sums = rest.stream().filter(this::isSum).toList();
        rest.removeIf(refund -> isSum(refund) || known(refund, pairByDay(refund)));
        rest.removeIf(refund -> known(refund, isCovered(refund) || pairAlike(refund, refund.amount())));
        rest.forEach(this::place);
        sums.forEach(this::pairParts);
        sums.forEach(this::placeSum);
        offer(donations, true);
        offer(donations, false);
        rest.stream().filter(unplaced::contains).forEach(this::giveUp);
        plan.pairedIds.addAll(recorded.pairedIds());
        return plan;
    }

    /// Looks in the ledger for the named donations that the files do not have.
    private void findPayments(IdMatcher ids) {
        files.refunds.stream()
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

    /// Receipt numbers restart, so a donation of another source must have the donor too.
    private static boolean mayBelong(FileRefund refund, Entry entry) {
        return entry.source().equals(refund.source())
                || IdMatcher.isUnique(entry.donation().id())
                || GiftIds.donor(entry.donation()).equals(refund.donor());
    }

    private static Stream<String> candidates(IdMatcher ids, FileRefund refund) {
        return ids.candidates(refund.source(), refund.payment().orElseThrow()).stream();
    }

    private Optional<Donation> payment(FileRefund refund) {
        return reference(refund).map(payments::get).or(() -> rowDonations.of(refund));
    }

    /// Whether a refund is the sum of all that a known donation has had so far.
    private boolean isSum(FileRefund refund) {
        return refund.cumulative() && payment(refund).isPresent();
    }

    private boolean isRepeated(FileRefund refund, Set<String> seen) {
        return (refund.isRepeated() && !isSum(refund))
                || refund.id()
                        .filter(id -> !seen.add(refund.source() + "\n" + id + "\n" + refund.amount()))
                        .isPresent();
    }

    private boolean pairById(FileRefund refund) {
        Optional<String> named = payment(refund).map(Donation::id);
        Stream<Recorded> sameId = ids(refund)
                .flatMap(id -> recorded.withId(id).stream())
                .filter(one -> one.amount().equals(refund.amount()))
                .filter(one -> named.map(one.donation().id()::equals)
                        .orElse(one.source().equals(refund.source())));
        return recorded.pair(refund.amount(), sameId);
    }

    /// The recorded refunds of the donation that a refund names.
    private Stream<Recorded> ofPayment(FileRefund refund) {
        return payment(refund).stream()
                .flatMap(donation -> recorded.of(donation.id()).stream())
                .filter(one -> one.mayBe(refund));
    }

    private boolean pairByDay(FileRefund refund) {
        Predicate<Recorded> isSame = one -> one.amount().equals(refund.amount()) && one.isOnDayOf(refund);
        if (payment(refund).isPresent()) {
            return recorded.pair(refund.amount(), ofPayment(refund).filter(isSame));
        }
        boolean wasRecorded = history.wasRecorded(refund);
        boolean isFurther = files.overlap() == Overlap.OTHER && !wasRecorded;
        Stream<Recorded> same =
                recorded.ofDonor(refund, refund.donor(), refund.amount()).filter(isSame);
        boolean isPaired = recorded.pair(refund.amount(), same.filter(one -> !isFurther || !one.isImported()));
        if (isPaired && !wasRecorded) {
            plan.equal.add(placeOf(refund));
            plan.isEqualAtEdge |= !files.days.surround(refund.time().orElseThrow());
        }
        return isPaired;
    }

    /// Whether the recorded refunds of the named donation must include this one: too little is left for a further
    /// one, or a later sum of its refunds was imported.
    private boolean isCovered(FileRefund refund) {
        boolean isTooMuch = payment(refund)
                .map(this::left)
                .filter(left -> left.isSameCurrency(refund.amount()) && left.isLessThan(refund.amount()))
                .isPresent();
        long day = Days.of(refund.time().orElse(Instant.MAX));
        Predicate<Recorded> isLaterSum =
                one -> one.isImported() && refund.id().isPresent() && day <= Days.of(one.time());
        return recorded.pair(refund.amount(), ofPayment(refund).filter(isLaterSum.or(_ -> isTooMuch)));
    }

    /// Pairs an amount with recorded refunds that only a person can tell from it. Those may be on another gift of
    /// the donor. A line that an import has recorded, perhaps with other options, is known in any case.
    private boolean pairAlike(FileRefund refund, Money amount) {
        Optional<Donation> payment = payment(refund);
        String donor = payment.map(GiftIds::donor).orElse(refund.donor());
        long firstDay = Days.of(payment.map(Donation::time).orElse(Instant.MIN));
        Stream<Recorded> ofDonor = recorded.ofDonor(refund, donor, amount)
                .filter(one -> one.fitsDayOf(refund) || (one.isNear(refund) && files.days.include(one.time())))
                .filter(one -> !one.isDated() || Days.of(one.time()) >= firstDay);
        boolean wasRecorded = history.wasRecorded(refund) && !isSum(refund);
        boolean isPaired = (wasRecorded || files.overlap() != Overlap.OTHER)
                && recorded.pair(amount, Stream.concat(ofPayment(refund), ofDonor));
        if (isPaired && !wasRecorded) {
            plan.alike.add(placeOf(refund));
        }
        return isPaired || wasRecorded;
    }

    /// The ids under which a ledger may have a refund.
    private Stream<String> ids(FileRefund refund) {
        return refund.id().stream().flatMap(id -> Stream.of(id, IdMatcher.qualified(refund.source(), id)));
    }

    private void place(FileRefund refund) {
        Optional<Donation> payment = payment(refund);
        if (payment.isPresent()) {
            add(refund, refund.amount(), payment.get());
        } else {
            unplaced.add(refund);
            open.computeIfAbsent(refund.donor() + refund.amount().getCurrencyUnit(), _ -> new TreeMap<>())
                    .computeIfAbsent(refund.amount(), _ -> new TreeMap<>())
                    .computeIfAbsent(refund.time().orElse(Instant.MAX), _ -> new ArrayList<>())
                    .add(refund);
        }
    }

    private void pairParts(FileRefund sum) {
        Money missing = sum.amount();
        for (Recorded part : recorded.of(payment(sum).orElseThrow().id())) {
            if (part.amount().isSameCurrency(missing) && !missing.isLessThan(part.amount())) {
                var _ = recorded.pair(part.amount(), Stream.of(part));
                missing = missing.minus(part.amount());
            }
        }
    }

    /// A later download shows the sum of more refunds, so only the difference is new.
    private void placeSum(FileRefund refund) {
        Donation donation = payment(refund).orElseThrow();
        if (!donation.amount().isSameCurrency(refund.amount())
                || refund.amount().isGreaterThan(donation.amount())) {
            add(refund, refund.amount(), donation);
            return;
        }
        Money before = donation.amount().minus(left(donation));
        Money more = refund.amount().minus(before);
        if (!known(refund, !more.isPositive() || pairAlike(refund, more))) {
            add(refund, more, donation);
            if (before.isPositive()) {
                plan.known.add(0, before);
            }
        }
    }

    /// @param exactly whether a refund takes only a donation of its own amount and region
    private void offer(Supplier<Stream<Donation>> donations, boolean exactly) {
        if (unplaced.isEmpty()) {
            return;
        }
        try (Stream<Donation> all = donations.get()) {
            all.takeWhile(_ -> !unplaced.isEmpty()).forEach(donation -> {
                while (take(donation, exactly)) {
                    // A donation may have had several refunds.
                }
            });
        }
    }

    /// Gives a donation the largest open refund that fits it, and of these the earliest. Returns false if none does.
    private boolean take(Donation donation, boolean exactly) {
        var amounts = open.get(GiftIds.donor(donation) + donation.amount().getCurrencyUnit());
        if (amounts == null) {
            return false;
        }
        Money left = left(donation);
        Instant earliest = donation.time().minus(FileRefund.CLOCK_ERROR_MAX);
        var fitting = exactly ? amounts.subMap(left, true, left, true) : amounts.headMap(left, true);
        for (var times : fitting.descendingMap().values()) {
            for (List<FileRefund> refunds : times.tailMap(earliest).values()) {
                for (FileRefund refund : refunds) {
                    if (!exactly || refund.region().equals(donation.region())) {
                        refunds.remove(refund);
                        times.remove(refund.time().orElse(Instant.MAX), List.of());
                        amounts.remove(refund.amount(), Map.of());
                        add(refund, refund.amount(), donation);
                        return unplaced.remove(refund);
                    }
                }
            }
        }
        return false;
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
            boolean exceedsDonation = left.isSameCurrency(amount) && amount.isGreaterThan(donation.amount());
            String hint = exceedsDonation ? ". " + FEES_HINT : "";
            unmatched(refund, "only " + left + " is left of the refunded donation" + hint);
            return;
        }
        String id = ids(refund)
                .filter(candidate -> recorded.withId(candidate).isEmpty() && !plannedIds.contains(candidate))
                .findFirst()
                .orElseGet(() -> RecordedRefunds.GENERATED + UUID.randomUUID());
        plannedIds.add(id);
        planned.merge(donation.id(), amount, Money::plus);
        var adjustment = new Adjustment(id, donation.id(), amount, refund.reason());
        Instant time = refund.time().orElse(Donation.TIME_UNKNOWN);
        plan.missing.add(new NewRefund(refund.file(), refund.line(), adjustment, time, left.minus(amount)));
    }

    private void giveUp(FileRefund refund) {
        Stream<Recorded> erased = recorded.ofDonor(refund, Donor.ERASED.name(), refund.amount())
                .filter(one -> one.amount().equals(refund.amount()) && one.fitsDayOf(refund));
        if (!known(refund, recorded.pair(refund.amount(), erased))) {
            String advice =
                    ". If another file has the donation, import that file and then this one again. " + FEES_HINT;
            unmatched(refund, "no earlier donation of this donor and source has that much left" + advice);
            plan.orphans.add(placeOf(refund));
        }
    }

    /// Counts a refund as known if it is, and returns that.
    private boolean known(FileRefund refund, boolean isKnown) {
        if (isKnown) {
            plan.known.add(refund.amount());
        }
        return isKnown;
    }

    private void unmatched(FileRefund refund, String why) {
        plan.unmatched.add(refund.amount());
        plan.notes.add(placeOf(refund) + ": a refund of " + refund.amount() + " is not recorded: " + why);
    }

    private String placeOf(FileRefund refund) {
        return files.files().get(refund.file()).place(refund.line());
    }
}
