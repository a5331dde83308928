package dev.pando.bench.donations;

import dev.pando.donations.Donation;
import dev.pando.donations.SampleDonations;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.SortedMap;
import java.util.TreeMap;
import org.joda.money.Money;

/// The donations of a run, made anew each time that they are read.
///
/// @param warmUp how many are recorded before the others are timed: the JVMs compile their code meanwhile
/// @param timed how many come afterwards
/// @param totals their sums by currency
/// @param csvBytes how large a CSV file of them is
record GeneratedRows(int warmUp, int timed, SortedMap<String, Money> totals, long csvBytes) {

    /// So many are timed for one of the warm-up.
    private static final int TIMED_FOR_ONE = 5;

    static GeneratedRows of(int timed) {
        int warmUp = timed / TIMED_FOR_ONE;
        SortedMap<String, Money> totals = new TreeMap<>();
        long bytes = 0;
        for (Iterator<Donation> rows = SampleDonations.stream(warmUp + timed).iterator(); rows.hasNext(); ) {
            Donation row = rows.next();
            totals.merge(row.amount().getCurrencyUnit().getCode(), row.amount(), Money::plus);
            bytes += csv(row).getBytes(StandardCharsets.UTF_8).length;
        }
        return new GeneratedRows(warmUp, timed, totals, bytes);
    }

    private static String csv(Donation row) {
        return String.join(
                ",",
                row.id(),
                row.donor().name(),
                row.amount().getAmount().toPlainString(),
                row.amount().getCurrencyUnit().getCode(),
                row.region(),
                row.time() + "\n");
    }

    int count() {
        return warmUp + timed;
    }

    Iterator<Donation> first() {
        return SampleDonations.stream(warmUp).iterator();
    }

    Iterator<Donation> others() {
        return SampleDonations.stream(count()).skip(warmUp).iterator();
    }
}
