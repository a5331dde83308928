package dev.pando.donations;

import dev.pando.donations.files.DonationFile;
import dev.pando.donations.files.FileRow;
import dev.pando.donations.files.TableRow;
import dev.pando.donations.internal.imports.GiftIds;
import dev.pando.donations.internal.imports.RowIds;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.stream.Stream;

/// A CSV file of donations, read row by row in constant memory but for about 20 bytes for each distinct row
/// without an id of its own. A bad row is an item like any other. A bad file ends the reading with an
/// [IllegalArgumentException] whose message is one line and names what to pass, in the words of the command line.
///
/// Not thread-safe, and read once. [DonationFile] says more about a file, such as its refunds, and [GiftIds] gives
/// ids that do not depend on the program which saved it.
///
/// @deprecated It reports refunds and totals as rejected rows, and takes failed payments for donations. Use
///     [dev.pando.donations.files.Reading] and [FileImport].
@Deprecated(since = "0.3")
public final class DonationCsv implements Iterable<CsvRow>, AutoCloseable {

    private final DonationFile table;
    private final Stream<TableRow> rows;
    private final CsvMapping mapping;
    private boolean started;

    private DonationCsv(DonationFile table, CsvMapping mapping) {
        this.table = table;
        this.rows = table.rows();
        this.mapping = mapping;
    }

    /// Opens a file and finds its header.
    ///
    /// @throws IllegalArgumentException if it cannot be read or lacks a column of the mapping
    public static DonationCsv open(Path path, CsvMapping mapping) {
        return new DonationCsv(DonationFile.open(path, mapping.options()), mapping);
    }

    /// The rows, in the order of the file, each read when it is asked for.
    ///
    /// @throws IllegalStateException if called a second time
    @Override
    public Iterator<CsvRow> iterator() {
        if (started) {
            throw new IllegalStateException("a CSV file is read once: open it again");
        }
        started = true;
        var ids = new RowIds(mapping.source());
        return rows.map(row -> row(row, ids)).iterator();
    }

    private CsvRow row(TableRow row, RowIds ids) {
        return switch (row) {
            case TableRow.Gift gift -> gift(gift, ids);
            case TableRow.Refund _ -> rejected(row, "amount is less than zero");
            case TableRow.Nothing _ -> rejected(row, "amount must be more than zero");
            case TableRow.Total _ -> rejected(row, "adds up other rows");
            case TableRow.Rejected(FileRow _, String reason, boolean _) -> rejected(row, reason);
        };
    }

    private CsvRow gift(TableRow.Gift gift, RowIds ids) {
        try {
            String id = gift.id().orElseGet(() -> ids.next(gift.row().cells()));
            return new CsvRow.Parsed(gift.row().line(), GiftIds.donation(gift, id));
        } catch (IllegalArgumentException e) {
            return rejected(gift, String.valueOf(e.getMessage()));
        }
    }

    private CsvRow rejected(TableRow row, String reason) {
        return new CsvRow.Rejected(table.name(), row.row().line(), reason);
    }

    @Override
    public void close() {
        rows.close();
    }
}
