package dev.pando.donations.internal.imports;

import dev.pando.donations.Adjustment;
import dev.pando.donations.internal.Counter;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.joda.money.Money;

/// What becomes of the refunds of an import. Each one is counted once; the amount of a cumulative one may be split
/// between what is known and what is new.
public final class RefundPlan {

    /// A refund to record.
    ///
    /// @param left what is left of the donation afterwards, unless the ledger changes meanwhile
    public record NewRefund(int file, long line, Adjustment adjustment, Instant time, Money left) {}

    final List<NewRefund> missing = new ArrayList<>();
    final List<String> pairedIds = new ArrayList<>();
    final Counter known = new Counter();
    final Counter unmatched = new Counter();
    final Places notes = new Places();

    /// Refunds that only their content has paired with refunds of another file.
    final Places equal = new Places();
    /// Whether one of those is on the first or the last day of the files.
    boolean isEqualAtEdge;
    /// Refunds that are paired with recorded ones of another day or of no day.
    final Places alike = new Places();
    /// Refunds whose donations a later import may bring.
    final Places orphans = new Places();

    /// In the order in which they must be recorded.
    public List<NewRefund> missing() {
        return missing;
    }

    /// The ids of the recorded refunds that the files have too.
    public List<String> pairedIds() {
        return pairedIds;
    }
}
