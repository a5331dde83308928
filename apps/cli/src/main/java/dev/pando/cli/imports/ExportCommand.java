package dev.pando.cli.imports;

import de.siegmar.fastcsv.writer.CsvWriter;
import dev.pando.cli.Subcommand;
import dev.pando.cli.UsageException;
import dev.pando.donations.Donation;
import dev.pando.donations.DonationQuery;
import dev.pando.donations.Entry;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `pando export`.
@Command(
        name = "export",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = {
            "Writes the donations of a ledger to a CSV file, which spreadsheets open and pando import reads.",
            "To import it: pando import FILE --id id --time-column time"
        })
public final class ExportCommand implements Subcommand, Callable<Integer> {

    private static final char BYTE_ORDER_MARK = '\ufeff';

    /// A spreadsheet would take such a text for a formula, and carry it out.
    private static final Pattern FORMULA = Pattern.compile("(?s)[=+@\t\r-].*");

    @Parameters(paramLabel = "FILE", description = "A new file.")
    @SuppressWarnings("NullAway.Init") // picocli sets it
    private Path file;

    @Option(names = "--ledger", paramLabel = "FOLDER", required = true, description = "The ledger's folder.")
    @SuppressWarnings("NullAway.Init") // picocli sets it
    private Path ledger;

    @Option(names = "--source", paramLabel = "NAME", description = "Only donations from this source.")
    @Nullable
    String source;

    @Spec
    @SuppressWarnings("NullAway.Init") // picocli sets it
    private CommandSpec spec;

    @Override
    public Integer call() throws IOException {
        DonationQuery query =
                source == null ? DonationQuery.all() : DonationQuery.all().source(source);
        long count;
        try (LedgerFolder folder = LedgerFolder.openExisting(ledger);
                Writer writer = Files.newBufferedWriter(file, StandardOpenOption.CREATE_NEW)) {
            // Else Excel takes it for the encoding of Windows.
            writer.write(BYTE_ORDER_MARK);
            try (CsvWriter csv = CsvWriter.builder().build(writer);
                    Stream<Entry> entries = folder.ledger().entries(query)) {
                csv.writeRecord("id", "donor", "amount", "currency", "region", "time", "zakat", "source");
                count = entries.peek(entry -> write(csv, entry)).count();
            }
        } catch (FileAlreadyExistsException e) {
            throw new UsageException(file + ": exists already. Pass a new file", e);
        } catch (IOException e) {
            throw new UsageException(file + ": cannot be written: " + e.getMessage(), e);
        }
        spec.commandLine().getOut().println(ImportReport.counted(count, "donation", "donations") + " in " + file);
        spec.commandLine().getOut().flush();
        return 0;
    }

    private static void write(CsvWriter csv, Entry entry) {
        Donation donation = entry.donation();
        csv.writeRecord(
                text(donation.id()),
                text(donation.donor().name()),
                donation.amount().getAmount().toPlainString(),
                donation.amount().getCurrencyUnit().getCode(),
                text(donation.region()),
                donation.time().equals(Donation.TIME_UNKNOWN)
                        ? ""
                        : donation.time().toString(),
                entry.zakat().getAmount().toPlainString(),
                text(entry.source()));
    }

    private static String text(String text) {
        return FORMULA.matcher(text).matches() ? "'" + text : text;
    }
}
