package dev.pando.donations.internal.imports;

import dev.pando.donations.Donation;
import dev.pando.donations.files.TableRow.Gift;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import org.joda.money.Money;

/// Recorded donations that may be rows of the files, imported with other options. A look-alike has the row's donor
/// and amount, and its day unless one of the two has no time. Region and id may differ.
///
/// Days are those of UTC. A plain date that is read in a zone east of UTC falls on the previous one, so such a
/// midnight and the next midnight in UTC also count as the same day.
final class LookAlikes {

    private static final String NO_DAY = "none";
    private static final String ANY_DAY = "any";
    private static final String UTC_MIDNIGHT = "utc ";
    private static final String EASTERN_MIDNIGHT = "east ";
    private static final Duration MAX_ZONE_OFFSET = Duration.ofHours(14);
    private static final Duration ZONE_OFFSET_STEP = Duration.ofMinutes(15);

    /// A Bloom filter of the files' donors and amounts, so that memory does not grow with the ledger.
    static final class Filter {
        private static final int BITS = 24;
        private static final int GOLDEN_RATIO = 0x9E3779B9;

        private final BitSet bits = new BitSet();

        void add(Gift gift) {
            bits.set(bit(gift.donor(), gift.amount()));
        }

        boolean mayHave(Donation donation) {
            return bits.get(bit(donation.donor().name(), donation.amount()));
        }

        private static int bit(String donor, Money amount) {
            return ((GiftIds.normalised(donor) + amount).hashCode() * GOLDEN_RATIO) >>> (Integer.SIZE - BITS);
        }
    }

    private final Filter filter;
    private final ContentHasher hasher = new ContentHasher();
    private final HashCounts recorded = new HashCounts();
    private final HashCounts excluded = new HashCounts();

    LookAlikes(Filter filter) {
        this.filter = filter;
    }

    void add(Donation donation) {
        if (!filter.mayHave(donation)) {
            return;
        }
        String donor = donation.donor().name();
        if (donation.time().equals(Donation.TIME_UNKNOWN)) {
            recorded.add(key(donor, donation.amount(), NO_DAY));
        } else {
            recorded.add(key(donor, donation.amount(), day(donation.time())));
            recorded.add(key(donor, donation.amount(), ANY_DAY));
            if (isUtcMidnight(donation.time())) {
                recorded.add(key(donor, donation.amount(), UTC_MIDNIGHT + day(donation.time())));
            } else if (isEasternMidnight(donation.time())) {
                recorded.add(key(donor, donation.amount(), EASTERN_MIDNIGHT + day(donation.time())));
            }
        }
    }

    /// Removes the look-alike of a row that has turned out to be that row exactly.
    void exclude(Gift gift) {
        var _ = take(gift, excluded);
    }

    /// The state of a pass over the files, for [#take].
    HashCounts newPass() {
        return excluded.copy();
    }

    /// Pairs a row with a look-alike, if one is left.
    boolean take(Gift gift, HashCounts taken) {
        if (recorded.isEmpty()) {
            return false;
        }
        Optional<Instant> time = gift.time();
        if (time.isPresent()) {
            boolean hasDay = take(gift, day(time.get()), taken) || takeFromOtherZone(gift, time.get(), taken);
            return (hasDay && take(gift, ANY_DAY, taken)) || take(gift, NO_DAY, taken);
        }
        return take(gift, NO_DAY, taken) || take(gift, ANY_DAY, taken);
    }

    private boolean takeFromOtherZone(Gift gift, Instant time, HashCounts taken) {
        if (isUtcMidnight(time)) {
            String previous = day(time.minus(1, ChronoUnit.DAYS));
            return take(gift, EASTERN_MIDNIGHT + previous, taken) && take(gift, previous, taken);
        }
        if (isEasternMidnight(time)) {
            String next = day(time.plus(1, ChronoUnit.DAYS));
            return take(gift, UTC_MIDNIGHT + next, taken) && take(gift, next, taken);
        }
        return false;
    }

    private static boolean isUtcMidnight(Instant time) {
        return time.equals(time.truncatedTo(ChronoUnit.DAYS));
    }

    private static boolean isEasternMidnight(Instant time) {
        Duration offset =
                Duration.between(time, time.truncatedTo(ChronoUnit.DAYS).plus(1, ChronoUnit.DAYS));
        return offset.compareTo(MAX_ZONE_OFFSET) <= 0 && offset.toNanos() % ZONE_OFFSET_STEP.toNanos() == 0;
    }

    private boolean take(Gift gift, String day, HashCounts taken) {
        long key = key(gift.donor(), gift.amount(), day);
        if (taken.count(key) == recorded.count(key)) {
            return false;
        }
        taken.add(key);
        return true;
    }

    private long key(String donor, Money amount, String day) {
        return hasher.hash(List.of(GiftIds.normalised(donor), amount.toString(), day))
                .high();
    }

    private static String day(Instant time) {
        return time.truncatedTo(ChronoUnit.DAYS).toString();
    }
}
