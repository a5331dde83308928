package dev.pando.donations.internal.imports;

import dev.pando.donations.ImportRun.Counts;
import dev.pando.donations.internal.Counter;
import dev.pando.donations.internal.imports.Match.Verdict;
import org.joda.money.Money;

/// Counts each donation of an import once: as recorded, known or different. Not thread-safe.
public final class Outcome {

    final Counter recorded = new Counter();
    final Counter known = new Counter();
    final Counter different = new Counter();

    public void add(Verdict verdict, Money amount) {
        (verdict.isNew() ? recorded : verdict == Verdict.DIFFERENT ? different : known).add(amount);
    }

    public Counts counts() {
        return new Counts(recorded.count(), known.count(), different.count());
    }
}
