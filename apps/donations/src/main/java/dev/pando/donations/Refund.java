package dev.pando.donations;

import java.time.Instant;
import org.joda.money.Money;

/// An [Adjustment] as the ledger holds it.
///
/// @param time when the money went back; [Donation#TIME_UNKNOWN] if its file did not say
/// @param zakat the part of the donation's zakat that is no longer due. The parts of a donation that is refunded in
///     full add up to its zakat.
/// @param entry the refunded donation
public record Refund(Adjustment adjustment, Instant time, Money zakat, Entry entry) {}
