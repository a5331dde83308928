package dev.pando.donations.internal.imports;

import dev.pando.donations.Donation;
import dev.pando.donations.Donor;
import dev.pando.donations.Refund;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.joda.money.Money;

/// The refunds of a ledger, each of which can be paired with one refund of a file.
final class RecordedRefunds {

    /// The start of the id of a refund that has none in its file.
    static final String GENERATED = "refund:";

    /// A treasurer enters a refund some days before or after the bank books it.
    private static final Duration ENTRY_DELAY_MAX = Duration.ofDays(14);

    /// @param source of the donation
    /// @param isImported false if somebody has entered it
    record Recorded(String id, String donation, String source, Money amount, Instant time, boolean isImported) {}

    private final Map<String, Recorded> byId = new HashMap<>();
    private final Map<String, List<Recorded>> byDonation = new HashMap<>();
    private final Map<String, Set<Recorded>> byDonorAndAmount = new HashMap<>();
    private final Set<String> paired = new HashSet<>();

    RecordedRefunds(LedgerView ledger) {
        Set<String> imported = ledger.importedRefunds();
        try (Stream<Refund> refunds = ledger.refunds()) {
            refunds.forEach(refund -> {
                String id = refund.adjustment().id();
                Donation donation = refund.entry().donation();
                Money amount = refund.adjustment().amount();
                var recorded = new Recorded(
                        id, donation.id(), refund.entry().source(), amount, refund.time(), imported.contains(id));
                byId.put(id, recorded);
                byDonation
                        .computeIfAbsent(donation.id(), _ -> new ArrayList<>())
                        .add(recorded);
                byDonorAndAmount
                        .computeIfAbsent(
                                GiftIds.normalised(donation.donor().name()) + amount, _ -> new LinkedHashSet<>())
                        .add(recorded);
            });
        }
    }

    boolean has(String id) {
        return byId.containsKey(id);
    }

    List<Recorded> of(String donationId) {
        return byDonation.getOrDefault(donationId, List.of());
    }

    /// Pairs a refund with the recorded one of an id.
    ///
    /// @param donationId empty if the file does not say which donation was refunded
    Optional<Recorded> pairById(String id, FileRefund refund, Optional<String> donationId) {
        return pair(
                Optional.ofNullable(byId.get(id)).stream(),
                recorded -> recorded.amount().equals(refund.amount())
                        && donationId.map(recorded.donation()::equals).orElse(isOfSource(recorded, refund)));
    }

    Optional<Recorded> pairByDonation(FileRefund refund, String donationId) {
        return pair(
                of(donationId).stream(),
                recorded -> recorded.amount().equals(refund.amount())
                        && (!recorded.isImported() || isSameRow(recorded, refund)));
    }

    Optional<Recorded> pairByDonor(FileRefund refund) {
        return pairByDonor(refund, refund.donor());
    }

    Optional<Recorded> pairWithErasedDonor(FileRefund refund) {
        return pairByDonor(refund, Donor.ERASED.name());
    }

    private Optional<Recorded> pairByDonor(FileRefund refund, String donor) {
        Set<Recorded> candidates = byDonorAndAmount.computeIfAbsent(donor + refund.amount(), _ -> new HashSet<>());
        Optional<Recorded> found = pair(
                candidates.stream(),
                recorded -> isOfSource(recorded, refund)
                        && (recorded.isImported() ? isSameRow(recorded, refund) : isNear(recorded, refund)));
        found.ifPresent(candidates::remove);
        return found;
    }

    private Optional<Recorded> pair(Stream<Recorded> candidates, Predicate<Recorded> fits) {
        Optional<Recorded> found = candidates
                .filter(recorded -> !paired.contains(recorded.id()) && fits.test(recorded))
                .findFirst();
        found.ifPresent(recorded -> paired.add(recorded.id()));
        return found;
    }

    private static boolean isOfSource(Recorded recorded, FileRefund refund) {
        return recorded.source().equals(refund.source());
    }

    /// Two different ids from files are two refunds.
    private static boolean isSameRow(Recorded recorded, FileRefund refund) {
        return (refund.id().isEmpty() || recorded.id().startsWith(GENERATED))
                && (recorded.time().equals(Donation.TIME_UNKNOWN)
                        || refund.time()
                                .map(time -> time.truncatedTo(ChronoUnit.DAYS)
                                        .equals(recorded.time().truncatedTo(ChronoUnit.DAYS)))
                                .orElse(true));
    }

    private static boolean isNear(Recorded recorded, FileRefund refund) {
        return refund.time()
                .map(time -> Duration.between(time, recorded.time()).abs().compareTo(ENTRY_DELAY_MAX) <= 0)
                .orElse(true);
    }
}
