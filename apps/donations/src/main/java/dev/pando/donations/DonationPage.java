package dev.pando.donations;

import java.util.List;
import java.util.Optional;

/// Some donations of the ledger, in the order of their ids.
///
/// @param next the cursor for [DonationQuery#after] of the next page; empty on the last one
public record DonationPage(List<Entry> entries, Optional<String> next) {

    public DonationPage {
        entries = List.copyOf(entries);
    }
}
