package dev.pando.cli.imports;

import de.siegmar.fastcsv.writer.CsvWriter;
import dev.pando.cli.Subcommand;
import dev.pando.cli.UsageException;
import dev.pando.cli.node.Given;
import dev.pando.donations.Donation;
import dev.pando.donations.DonationQuery;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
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

    @Mixin
    ReaderOptions from = new ReaderOptions();

    @Option(names = "--source", paramLabel = "NAME", description = "Only donations from this source.")
    @Nullable
    String source;

    @Spec
    @SuppressWarnings("NullAway.Init") // picocli sets it
    private CommandSpec spec;

    @Override
    public Integer call() throws InterruptedException {
        DonationQuery query =
                source == null ? DonationQuery.all() : new Given<>("--source", source).use(DonationQuery.all()::source);
        long count;
        try (LedgerReader ledger = from.open(spec.commandLine().getErr())) {
            count = export(ledger, query);
        } catch (FileAlreadyExistsException e) {
            throw new UsageException(file + ": exists already. Pass a new file", e);
        } catch (IOException | UncheckedIOException e) {
            throw new UsageException(file + ": cannot be written: " + e, e);
        }
        spec.commandLine().getOut().println(ImportReport.counted(count, "donation", "donations") + " in " + file);
        spec.commandLine().getOut().flush();
        return 0;
    }

    /// A failed export leaves no file that could pass for a whole one. A temporary file is readable by its owner only.
    private long export(LedgerReader ledger, DonationQuery query) throws IOException, InterruptedException {
        if (Files.exists(file)) {
            throw new FileAlreadyExistsException(file.toString());
        }
        Path draft = Files.createTempFile(file.toAbsolutePath().getParent(), ".export", ".draft");
        try {
            AtomicLong count = new AtomicLong();
            try (Writer writer = Files.newBufferedWriter(draft);
                    CsvWriter csv = CsvWriter.builder().build(writer)) {
                // Else Excel takes it for the encoding of Windows.
                writer.write(BYTE_ORDER_MARK);
                csv.writeRecord("id", "donor", "amount", "currency", "region", "time", "zakat", "source");
                ledger.forEach(query, row -> {
                    write(csv, row);
                    count.incrementAndGet();
                });
            }
            Files.move(draft, file);
            return count.get();
        } finally {
            Files.deleteIfExists(draft);
        }
    }

    private static void write(CsvWriter csv, LedgerReader.Row entry) {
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
