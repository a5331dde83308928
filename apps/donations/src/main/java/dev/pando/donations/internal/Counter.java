package dev.pando.donations.internal;

import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import org.joda.money.Money;

/// Counts amounts and adds them up by currency. Not thread-safe.
public final class Counter {

    private final SortedMap<String, Money> sums = new TreeMap<>();
    private long count;

    public void add(Money amount) {
        add(1, amount);
    }

    /// Counts an amount even if it is unknown.
    public void add(Optional<Money> amount) {
        count++;
        amount.ifPresent(known -> add(0, known));
    }

    public void add(Counter other) {
        add(other.count, other.sums);
    }

    /// Adds several amounts by their sum in each currency.
    public void add(long amounts, Map<String, Money> theirSums) {
        count += amounts;
        theirSums.values().forEach(sum -> add(0, sum));
    }

    /// Adds several amounts by their sum.
    public void add(long amounts, Money sum) {
        count += amounts;
        sums.merge(sum.getCurrencyUnit().getCode(), sum, Money::plus);
    }

    public long count() {
        return count;
    }

    /// A view, by currency code.
    public SortedMap<String, Money> sums() {
        return Collections.unmodifiableSortedMap(sums);
    }

    /// Builds a result from the count and the sums.
    public <T> T as(BiFunction<Long, SortedMap<String, Money>, T> result) {
        return result.apply(count, sums());
    }
}
