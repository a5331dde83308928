package dev.pando.donations.files;

import dev.pando.donations.files.TableRow.Gift;
import dev.pando.donations.files.TableRow.Nothing;
import dev.pando.donations.files.TableRow.Refund;
import dev.pando.donations.files.TableRow.Rejected;
import dev.pando.donations.files.TableRow.Total;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import org.joda.money.Money;

/// Counts what is in files, row by row. Not thread-safe.
public final class FileSummary {

    private long gifts;
    private long refunds;
    private long totalRows;
    private long zeroRows;
    private long rejected;
    private final SortedMap<String, Money> totals = new TreeMap<>();
    private final SortedMap<String, Money> refunded = new TreeMap<>();

    public void add(TableRow row) {
        switch (row) {
            case Gift gift -> {
                gifts++;
                add(totals, gift.amount());
            }
            case Refund(FileRow _, Money amount) -> {
                refunds++;
                add(refunded, amount);
            }
            case Total _ -> totalRows++;
            case Nothing _ -> zeroRows++;
            case Rejected _ -> rejected++;
        }
    }

    /// Adds what is in other files.
    public void add(FileSummary other) {
        gifts += other.gifts;
        refunds += other.refunds;
        totalRows += other.totalRows;
        zeroRows += other.zeroRows;
        rejected += other.rejected;
        other.totals.values().forEach(amount -> add(totals, amount));
        other.refunded.values().forEach(amount -> add(refunded, amount));
    }

    private static void add(SortedMap<String, Money> sums, Money amount) {
        sums.merge(amount.getCurrencyUnit().getCode(), amount, Money::plus);
    }

    /// How many donations there are.
    public long gifts() {
        return gifts;
    }

    /// Their sums by currency.
    public SortedMap<String, Money> totals() {
        return Collections.unmodifiableSortedMap(totals);
    }

    public long refunds() {
        return refunds;
    }

    /// The sums of the refunds by currency, which [#totals] do not take into account.
    public SortedMap<String, Money> refunded() {
        return Collections.unmodifiableSortedMap(refunded);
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
