package dev.pando.donations.internal.imports;

import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;
import org.joda.money.Money;

/// A refund of a file, without the cells of its row.
///
/// @param donor [normalised][GiftIds#normalised]
/// @param payment the id that the file gives to the refunded donation
/// @param cumulative whether the amount is all that was refunded of the donation so far
/// @param rowHash the hash of the donation in the same row, if the amount is cumulative and the row has no id
/// @param isRepeated whether an earlier file of the import has the same refund
record FileRefund(
        int file,
        long line,
        String donor,
        Money amount,
        String region,
        Optional<Instant> time,
        Optional<String> id,
        Optional<String> payment,
        boolean cumulative,
        OptionalLong rowHash,
        String source,
        String reason,
        boolean isRepeated) {}
