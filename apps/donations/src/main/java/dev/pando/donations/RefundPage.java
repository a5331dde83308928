package dev.pando.donations;

import java.util.List;
import java.util.Optional;

/// Some refunds of the ledger, the oldest first.
///
/// @param next the cursor for [DonationQuery#after] of the next page; empty on the last one
public record RefundPage(List<Refund> refunds, Optional<String> next) {

    public RefundPage {
        refunds = List.copyOf(refunds);
    }
}
