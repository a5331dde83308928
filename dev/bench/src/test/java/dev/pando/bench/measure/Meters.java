package dev.pando.bench.measure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;

/// What the tests of all suites share.
public final class Meters {

    /// Does each work, with figures that mean nothing.
    public static final Effort TINY = new Effort(Duration.ZERO, 1, Duration.ofMillis(1), 100, 1_000, 2);

    public static List<Row> rows(Work work) {
        return Arrays.stream(Row.values()).filter(row -> row.work() == work).toList();
    }

    /// Asserts that there is a sample for each row of a work. Rows for sizes above the effort may be missing.
    public static void assertRows(List<Sample> samples, Work work, Row... optional) {
        List<Row> required = rows(work).stream()
                .filter(row -> !row.name().matches(".*_(\\d+0K|1M|RESIDENT)"))
                .filter(row -> !List.of(optional).contains(row))
                .toList();
        assertThat(samples).extracting(Sample::row).isSubsetOf(rows(work)).containsAll(required);
    }

    /// Asserts that a meter gives the rows of each work of its suite, and refuses all others.
    public static void assertMeasuresOnly(Suite suite, Meter meter) throws Exception {
        for (Work work : Work.values()) {
            if (work.suite() == suite) {
                assertRows(meter.measure(work), work);
            } else {
                assertThatThrownBy(() -> meter.measure(work))
                        .hasMessage(work + " belongs to the suite " + work.suite());
            }
        }
    }

    private Meters() {}
}
