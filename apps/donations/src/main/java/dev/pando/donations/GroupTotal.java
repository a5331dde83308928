package dev.pando.donations;

import org.joda.money.Money;

/// The sums of the donations of one currency, region and source.
///
/// @param donations how many there are
/// @param amount what was donated, as it was recorded
/// @param zakat the zakat on that amount
/// @param refunded the sum of all [Adjustment]s, which `amount` still has in it
public record GroupTotal(
        String currency, String region, String source, long donations, Money amount, Money zakat, Money refunded) {}
