package dev.pando.donations;

import java.util.Optional;
import org.joda.money.Money;

/// The sums of one period, currency, region and source. A refund counts in the period of its own time, so the net
/// amount of a period can be negative.
///
/// @param period such as `2026` or `2026-03`; empty unless the query splits by years or months
/// @param sums the gross amount, its zakat, and the refunded amount
/// @param refunds how many there are
/// @param refundedZakat the sum of their [Refund#zakat]
public record PeriodTotal(Optional<String> period, GroupTotal sums, long refunds, Money refundedZakat) {

    /// The gross amount less the refunded one.
    public Money net() {
        return sums.amount().minus(sums.refunded());
    }

    /// The zakat that is still due.
    public Money netZakat() {
        return sums.zakat().minus(refundedZakat);
    }

    /// Adds the sums of another total in the same currency. Period, region and source stay those of this one.
    public PeriodTotal plus(PeriodTotal other) {
        return new PeriodTotal(
                period,
                new GroupTotal(
                        sums.currency(),
                        sums.region(),
                        sums.source(),
                        sums.donations() + other.sums.donations(),
                        sums.amount().plus(other.sums.amount()),
                        sums.zakat().plus(other.sums.zakat()),
                        sums.refunded().plus(other.sums.refunded())),
                refunds + other.refunds,
                refundedZakat.plus(other.refundedZakat));
    }
}
