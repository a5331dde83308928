package dev.pando.donations.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class WideFilesTest {

    @TempDir
    Path folder;

    private Readings padded(int columns) {
        String end = ",".repeat(columns - 2) + "\n";
        return Readings.of(folder, "donor,amount" + end + "Ada,5" + end);
    }

    @Test
    void trailingEmptyColumnsAreIgnored() {
        assertThat(padded(16_384).preview(Readings.EUR).columns()).containsExactly("donor", "amount");
    }

    @Test
    void aColumnWithoutAHeadingCountsIfAnyRowFillsIt() {
        Readings file = Readings.of(folder, "donor,amount,,\n" + "Ada,5,,\n".repeat(200) + "Ben,5,failed,\n");

        assertThat(file.questions(Readings.EUR)).extracting(Question::option).containsExactly("where");
    }

    @Test
    void moreColumnsThanASpreadsheetHasAreRefused() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> padded(16_385).open(Readings.EUR))
                .withMessageContaining("gifts:1: has 16,385 columns");
    }

    /// Allocation stands in for time, because it does not depend on the machine's load.
    @ParameterizedTest
    @CsvSource({"memo,x", "status,failed", "date,2025-01-31", "amount,7", "debit,0"})
    @Tag("slow")
    void workGrowsLinearlyWithTheWidth(String heading, String cell) {
        long narrow = allocatedBytes(heading, cell, 1_000);

        assertThat(allocatedBytes(heading, cell, 4_000)).isLessThan(6 * narrow);
    }

    private long allocatedBytes(String heading, String cell, int columns) {
        String header = IntStream.range(0, columns)
                .mapToObj(i -> ", " + heading + " " + i)
                .collect(Collectors.joining());
        Readings file = Readings.of(folder, "donor,amount" + header + "\nAda,5" + ("," + cell).repeat(columns));
        var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();
        file.open(Readings.EUR).close();
        return threads.getCurrentThreadAllocatedBytes() - before;
    }
}
