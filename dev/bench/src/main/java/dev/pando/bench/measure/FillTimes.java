package dev.pando.bench.measure;

import java.util.List;

/// How long it took to register names or start workers, in nanoseconds since the first request.
///
/// @param marks when each of the counts was reached that were asked for
/// @param visible when all nodes knew all names
public record FillTimes(List<Long> marks, long visible) {

    public FillTimes {
        marks = List.copyOf(marks);
    }

    /// From the mark before it, or from the start, to a mark.
    public long lap(int mark) {
        return marks.get(mark) - (mark == 0 ? 0 : marks.get(mark - 1));
    }
}
