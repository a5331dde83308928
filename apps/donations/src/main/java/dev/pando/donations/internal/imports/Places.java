package dev.pando.donations.internal.imports;

import java.util.ArrayList;
import java.util.List;

/// Counts rows, and keeps a line of text for the first ones.
final class Places {

    private static final int KEPT_MAX = 20;

    private final List<String> first = new ArrayList<>();
    private long count;

    void add(String place) {
        if (count++ < KEPT_MAX) {
            first.add(place);
        }
    }

    /// The same first rows, with a higher count.
    Places andMore(long rows) {
        var more = new Places();
        more.first.addAll(first);
        more.count = count + rows;
        return more;
    }

    long count() {
        return count;
    }

    List<String> first() {
        return List.copyOf(first);
    }
}
