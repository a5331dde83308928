package dev.pando.donations.files;

import static dev.pando.donations.files.Workbooks.number;
import static dev.pando.donations.files.Workbooks.row;
import static dev.pando.donations.files.Workbooks.shared;
import static dev.pando.donations.files.Workbooks.text;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.tools.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A million rows with a million different names are read in a heap that cannot hold the names.
@Tag("thorough")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class FlatMemoryTest {

    private static final int ROWS = 1_000_000;

    @TempDir
    Path folder;

    /// Runs in the small heap.
    static final class Reader {

        private Reader() {}

        public static void main(String[] arguments) {
            Accounts.Tally donations = new Readings(Path.of(arguments[0]))
                    .preview(Readings.EUR + "time-column = date")
                    .accounts()
                    .donations();
            System.out.println(donations.count() + " " + donations.sums().values());
        }
    }

    private static String donor(int number) {
        return "Donor & Partner with the number " + number;
    }

    @Test
    void aMillionRowsOfCsv() throws IOException, InterruptedException {
        Path file = folder.resolve("gifts.csv");
        try (var out = Files.newBufferedWriter(file)) {
            out.write("donor,amount,date\n");
            for (int number = 0; number < ROWS; number++) {
                out.write(donor(number) + ",12.50,2025-01-31\n");
            }
        }

        assertReadInSmallHeap(file);
    }

    @Test
    void aMillionRowsAndSharedStringsOfAWorkbook() throws IOException, InterruptedException {
        Stream<String> rows = Stream.concat(
                Stream.of(row(text("donor"), text("amount"), text("date"))),
                IntStream.range(0, ROWS).mapToObj(index -> row(shared(index), number(12.5, 0), number(45_688, 1))));
        Stream<String> names = IntStream.range(0, ROWS)
                .mapToObj(number -> "<t>" + donor(number).replace("&", "&amp;") + "</t>");

        assertReadInSmallHeap(new Workbooks()
                .strings(names)
                .sheet("Gifts", "visible", rows)
                .write(folder)
                .file());
    }

    private void assertReadInSmallHeap(Path file) throws IOException, InterruptedException {
        Command reader = Command.java("-Xmx32m").mainClass(Reader.class, file);
        assertThat(reader.run(Duration.ofMinutes(9)).assertSuccess()).contains("1000000 [EUR 12500000.00]");
    }
}
