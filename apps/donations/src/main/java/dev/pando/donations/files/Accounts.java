package dev.pando.donations.files;

import dev.pando.donations.files.FileItem.Donated;
import dev.pando.donations.files.FileItem.LeftOut;
import dev.pando.donations.files.FileItem.Refunded;
import dev.pando.donations.files.FileItem.Rejected;
import dev.pando.donations.internal.Counter;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/// Accounts for every row of some files: how many items of each kind there are, and their sums.
///
/// [#rows] plus [#extraItems] equals the counts of [#donations], [#refunds], [#leftOut] and [#rejected] together.
/// Not thread-safe.
public final class Accounts {

    /// Reasons quote cells, so a file could have as many as it has rows.
    private static final int REASONS_MAX = 100;

    private static final String OTHER_REASONS = "other reasons";

    /// A number of items.
    ///
    /// @param sums of the amounts that can be read, by currency code
    public record Tally(long count, SortedMap<String, Money> sums) {

        public Tally {
            sums = Collections.unmodifiableSortedMap(new TreeMap<>(sums));
        }
    }

    private final Counter donations = new Counter();
    private final Counter refunds = new Counter();
    private final Counter rejected = new Counter();
    private final SortedMap<String, Counter> leftOut = new TreeMap<>();
    private long rows;
    private long extraItems;
    private @Nullable FileRow last;

    /// Adds the next item of a file.
    @SuppressWarnings("ReferenceEquality") // The items of a row share it, and rows of two files may be equal.
    public void add(FileItem item) {
        if (item.row() == last) {
            extraItems++;
        } else {
            rows++;
        }
        last = item.row();
        switch (item) {
            case Donated donated -> donations.add(donated.gift().amount());
            case Refunded refund -> refunds.add(refund.amount());
            case LeftOut out -> counter(out.reason()).add(out.amount());
            case Rejected bad -> rejected.add(bad.amount());
        }
    }

    /// Adds the accounts of other files.
    public void add(Accounts other) {
        rows += other.rows;
        extraItems += other.extraItems;
        donations.add(other.donations);
        refunds.add(other.refunds);
        rejected.add(other.rejected);
        other.leftOut.forEach((reason, counter) -> counter(reason).add(counter));
    }

    private Counter counter(String reason) {
        boolean fits = leftOut.size() < REASONS_MAX || leftOut.containsKey(reason);
        return leftOut.computeIfAbsent(fits ? reason : OTHER_REASONS, _ -> new Counter());
    }

    /// The rows below the headers, without empty ones.
    public long rows() {
        return rows;
    }

    /// The items that share a row with the item before them: further amounts, and refunded amounts.
    public long extraItems() {
        return extraItems;
    }

    public Tally donations() {
        return donations.as(Tally::new);
    }

    /// The sums are more than zero.
    public Tally refunds() {
        return refunds.as(Tally::new);
    }

    /// By reason.
    public SortedMap<String, Tally> leftOut() {
        SortedMap<String, Tally> tallies = new TreeMap<>();
        leftOut.forEach((reason, counter) -> tallies.put(reason, counter.as(Tally::new)));
        return Collections.unmodifiableSortedMap(tallies);
    }

    public Tally rejected() {
        return rejected.as(Tally::new);
    }
}
