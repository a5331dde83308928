package dev.pando.bench.measure;

import java.util.List;
import java.util.stream.IntStream;

/// A row of the report that holds for a given number of names or workers.
public record SizedRow(Row row, int count) {

    public static List<SizedRow> within(List<SizedRow> marks, int most) {
        return marks.stream().filter(mark -> mark.count() <= most).toList();
    }

    public static List<Integer> counts(List<SizedRow> marks) {
        return marks.stream().map(SizedRow::count).toList();
    }

    /// Each row is the rate between two counts, so the later ones show whether it stays.
    public static List<Sample> rates(List<SizedRow> marks, List<FillTimes> batches) {
        return IntStream.range(0, marks.size())
                .mapToObj(i -> {
                    Row row = marks.get(i).row();
                    int added = marks.get(i).count()
                            - (i == 0 ? 0 : marks.get(i - 1).count());
                    return Sample.median(
                            row,
                            batches.stream()
                                    .map(laps -> row.unit().of(added, laps.lap(i)))
                                    .toList());
                })
                .toList();
    }
}
