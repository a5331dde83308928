package dev.pando.donations;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.joda.money.Money;

/// A donation as a client has sent it, before the ledger has decided on it.
///
/// @param donation has the id of [Key#id]
/// @param hasTime whether the client has sent the donation's time; otherwise that is `accepted`
/// @param accepted when it arrived, by the clock of the node that received it
/// @hidden
public record Submission(Key key, Donation donation, String source, boolean hasTime, Instant accepted) {

    /// The hashes of a [ClientKey]. The key itself may be personal, and is never stored.
    ///
    /// @param hash [ClientKey#clientId], which is also the id of the submission
    /// @param id [ClientKey#id]
    /// @param otherId the id of the key's other spelling, with or without quotes
    public record Key(Optional<String> client, String hash, String id, String otherId) {

        public static Key of(ClientKey key) {
            return new Key(key.client(), key.clientId(), key.id(), key.otherId());
        }

        /// All ids under which the row of this key can be.
        List<String> ids() {
            return List.of(hash, id, otherId);
        }
    }

    public Submission {
        accepted = accepted.truncatedTo(ChronoUnit.MICROS);
    }

    /// Whether this repeats a donation, whenever it was sent. An erased donor could be anybody.
    public boolean repeats(Donation other, String itsSource) {
        return (other.donor().equals(Donor.ERASED) || donation.donor().equals(other.donor()))
                && donation.amount().equals(other.amount())
                && donation.region().equals(other.region())
                && source.equals(itsSource)
                && (!hasTime || donation.time().equals(other.time()));
    }

    /// Whether this repeats another submission.
    public boolean repeats(Submission other) {
        return repeats(other.donation, other.source);
    }

    /// The donation under another id.
    public Donation under(String id) {
        return new Donation(id, donation.donor(), donation.amount(), donation.region(), donation.time());
    }

    Submission erased() {
        var nameless = new Donation(donation.id(), Donor.ERASED, donation.amount(), donation.region(), donation.time());
        return new Submission(key, nameless, source, hasTime, accepted);
    }

    /// The sums of the submissions that a query finds, by period, currency, region and source.
    public static List<PeriodTotal> totals(List<Submission> all, TotalsQuery query) {
        SortedMap<String, PeriodTotal> totals = new TreeMap<>();
        for (Submission one : all) {
            if (one.isFoundBy(query.filter())) {
                PeriodTotal total = one.total(query);
                // None of the parts has a line break.
                String group =
                        String.join("\n", total.period().orElse(""), one.currency(), one.donation.region(), one.source);
                totals.merge(group, total, PeriodTotal::plus);
            }
        }
        return List.copyOf(totals.values());
    }

    private boolean isFoundBy(DonationQuery filter) {
        return filter.source().map(source::equals).orElse(true)
                && filter.region().map(donation.region()::equals).orElse(true)
                && filter.currency().map(currency()::equals).orElse(true)
                && !filter.from().map(donation.time()::isBefore).orElse(false)
                && filter.until().map(donation.time()::isBefore).orElse(true);
    }

    private PeriodTotal total(TotalsQuery query) {
        Money amount = donation.amount();
        Money zero = Money.zero(amount.getCurrencyUnit());
        var sums = new GroupTotal(currency(), donation.region(), source, 1, amount, Zakat.of(amount), zero);
        return new PeriodTotal(query.period(donation.time()), sums, 0, zero);
    }

    private String currency() {
        return donation.amount().getCurrencyUnit().getCode();
    }
}
