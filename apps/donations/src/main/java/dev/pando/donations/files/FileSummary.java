package dev.pando.donations.files;

import dev.pando.donations.files.TableRow.Gift;
import dev.pando.donations.files.TableRow.Nothing;
import dev.pando.donations.files.TableRow.Refund;
import dev.pando.donations.files.TableRow.Rejected;
import dev.pando.donations.files.TableRow.Total;
import dev.pando.donations.internal.Counter;
import java.util.SortedMap;
import org.joda.money.Money;

/// Counts what is in files, row by row. Not thread-safe.
public final class FileSummary {

    private final Counter gifts = new Counter();
    private final Counter refunds = new Counter();
    private long totalRows;
    private long zeroRows;
    private long rejected;

    public void add(TableRow row) {
        switch (row) {
            case Gift gift -> gifts.add(gift.amount());
            case Refund(FileRow _, Money amount) -> refunds.add(amount);
            case Total _ -> totalRows++;
            case Nothing _ -> zeroRows++;
            case Rejected _ -> rejected++;
        }
    }

    /// Adds what is in other files.
    public void add(FileSummary other) {
        gifts.add(other.gifts);
        refunds.add(other.refunds);
        totalRows += other.totalRows;
        zeroRows += other.zeroRows;
        rejected += other.rejected;
    }

    /// How many donations there are.
    public long gifts() {
        return gifts.count();
    }

    /// Their sums by currency.
    public SortedMap<String, Money> totals() {
        return gifts.sums();
    }

    public long refunds() {
        return refunds.count();
    }

    /// The sums of the refunds by currency, which [#totals] do not take into account.
    public SortedMap<String, Money> refunded() {
        return refunds.sums();
    }

    /// How many rows add up others.
    public long totalRows() {
        return totalRows;
    }

    /// How many rows have an amount of zero.
    public long zeroRows() {
        return zeroRows;
    }

    public long rejected() {
        return rejected;
    }
}
