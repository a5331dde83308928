package dev.pando.donations.files;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.joda.money.CurrencyUnit;
import org.joda.money.Money;

/// The median of the gifts in one currency. It shows a file that counts cents or thousands, which a total does not.
///
/// To bound its memory, the histogram keeps only three significant digits once it has too many different amounts.
final class MedianGift {

    private static final int EXACT_AMOUNTS_MAX = 10_000;
    private static final MathContext APPROXIMATE = new MathContext(3);

    private final CurrencyUnit currency;
    private SortedMap<BigDecimal, Long> histogram = new TreeMap<>();
    private boolean isExact = true;
    private long gifts;

    MedianGift(CurrencyUnit currency) {
        this.currency = currency;
    }

    void add(Money gift) {
        gifts++;
        count(gift.getAmount(), 1);
        if (isExact && histogram.size() > EXACT_AMOUNTS_MAX) {
            Map<BigDecimal, Long> exact = histogram;
            histogram = new TreeMap<>();
            isExact = false;
            exact.forEach(this::count);
        }
    }

    private void count(BigDecimal amount, long times) {
        histogram.merge(isExact ? amount : amount.round(APPROXIMATE), times, Long::sum);
    }

    /// Such as `EUR 25.00`, or `about EUR 25.10`.
    String text() {
        BigDecimal middle = amountAt((gifts - 1) / 2).add(amountAt(gifts / 2)).divide(BigDecimal.TWO);
        return (isExact ? "" : "about ") + Money.of(currency, middle, APPROXIMATE.getRoundingMode());
    }

    private BigDecimal amountAt(long rank) {
        long seen = 0;
        for (var bucket : histogram.entrySet()) {
            seen += bucket.getValue();
            if (seen > rank) {
                return bucket.getKey();
            }
        }
        throw new IllegalStateException("there are no gifts");
    }
}
