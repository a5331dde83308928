package dev.pando.donations;

import java.util.List;

/// The answer to a [TotalsQuery], from one snapshot of the ledger.
///
/// @param totals ordered by period, currency, region and source
/// @param undated the donations and refunds without a time, which belong to no period. If the query has no `from`,
///     no `until` and no periods, they are in `totals`, and this is empty.
public record PeriodTotals(List<PeriodTotal> totals, List<PeriodTotal> undated) {

    public PeriodTotals {
        totals = List.copyOf(totals);
        undated = List.copyOf(undated);
    }
}
