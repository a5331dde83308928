package dev.pando.donations;

import static dev.pando.donations.internal.imports.ExportCells.escaped;

import de.siegmar.fastcsv.writer.CsvWriter;
import dev.pando.donations.internal.imports.ExportCells;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.time.Instant;
import java.util.stream.Stream;

/// Writes the donations and refunds of a ledger as a CSV file that spreadsheets open.
///
/// ```java
/// try (Writer out = Files.newBufferedWriter(Path.of("all.csv"))) {
///     LedgerExport.write(ledger, DonationQuery.all(), out);
/// }
/// ```
///
/// The columns are `id`, `donor`, `amount`, `currency`, `region`, `time`, `zakat`, `source`, `refund_of` and
/// `reason`. Refunds follow the donations, with a negative amount and zakat, so both columns add up to the net
/// sums. Importing the file into an empty ledger gives the same donations and refunds.
///
/// An export is read page by page and is no snapshot: it may have some of the changes that are made meanwhile. It
/// has no history of imports, and no idempotency keys.
public final class LedgerExport {

    /// Without it, Excel reads the file in the encoding of Windows.
    private static final char BYTE_ORDER_MARK = '\ufeff';

    private LedgerExport() {}

    /// Writes all that the filters of a query find. `from` and `until` select a refund by its own time.
    ///
    /// @param out must encode UTF-8; it is flushed and stays open
    public static void write(Ledger ledger, DonationQuery query, Writer out) throws IOException {
        out.write(BYTE_ORDER_MARK);
        CsvWriter csv = CsvWriter.builder().build(out);
        try {
            csv.writeRecord(ExportCells.COLUMNS);
            try (Stream<Entry> entries = ledger.entries(query)) {
                entries.forEach(entry -> write(csv, entry));
            }
            try (Stream<Refund> refunds = ledger.allRefunds(query)) {
                refunds.forEach(refund -> write(csv, refund));
            }
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
        csv.flush();
    }

    private static void write(CsvWriter csv, Entry entry) {
        Donation donation = entry.donation();
        csv.writeRecord(
                escaped(donation.id()),
                escaped(donation.donor().name()),
                donation.amount().getAmount().toPlainString(),
                donation.amount().getCurrencyUnit().getCode(),
                escaped(donation.region()),
                text(donation.time()),
                entry.zakat().getAmount().toPlainString(),
                escaped(entry.source()),
                "",
                "");
    }

    private static void write(CsvWriter csv, Refund refund) {
        Donation donation = refund.entry().donation();
        csv.writeRecord(
                escaped(refund.adjustment().id()),
                escaped(donation.donor().name()),
                refund.adjustment().amount().getAmount().negate().toPlainString(),
                donation.amount().getCurrencyUnit().getCode(),
                escaped(donation.region()),
                text(refund.time()),
                refund.zakat().getAmount().negate().toPlainString(),
                escaped(refund.entry().source()),
                escaped(donation.id()),
                escaped(refund.adjustment().reason()));
    }

    private static String text(Instant time) {
        return time.equals(Donation.TIME_UNKNOWN) ? "" : time.toString();
    }
}
