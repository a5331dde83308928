package dev.pando.donations.files;

import dev.pando.donations.files.CsvRecords.Broken;
import dev.pando.donations.files.CsvRecords.Cells;
import dev.pando.donations.files.CsvRecords.Item;
import dev.pando.donations.files.FileOptions.Fixed;
import dev.pando.donations.files.FileOptions.Value;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// A file of donations, as people and programs save them.
///
/// ```java
/// var table = DonationFile.open(Path.of("gifts.csv"), FileOptions.standard());
/// try (Stream<TableRow> rows = table.rows()) {
///     rows.filter(TableRow.Gift.class::isInstance).forEach(System.out::println);
/// }
/// ```
///
/// [#open] reads the file once to find out how its amounts and dates are written. [#rows] then reads it row by row,
/// in constant memory, and as often as it is called. The file has to stay as it is.
public final class DonationFile {

    private final TextFile file;
    private final Layout layout;
    private final RowReader reader;

    private DonationFile(TextFile file, Layout layout, RowReader reader) {
        this.file = file;
        this.layout = layout;
        this.reader = reader;
    }

    /// Opens a file.
    ///
    /// @throws IllegalArgumentException if it cannot be read or lacks a column. The message is one line and names
    ///     what to pass, in the words of the command line.
    public static DonationFile open(Path path, FileOptions options) {
        return open(path, path.toString(), options);
    }

    /// Opens a file that has another name for the user, such as standard input.
    ///
    /// @param name what messages call the file
    public static DonationFile open(Path path, String name, FileOptions options) {
        TextFile file = TextFile.of(path, name, options.charset());
        Layout layout = Layout.find(file, options);
        Columns columns = Columns.of(name, layout.header(), options);
        var amounts = new AmountColumn(options.decimal(), layout.delimiter());
        var times = new TimeColumn(options.dates());
        try (CsvRecords records = new CsvRecords(file.lines(), layout.delimiter())) {
            cells(records, layout).forEach(row -> {
                amounts.see(row.cell(columns.amount()));
                columns.time().ifPresent(place -> times.see(row.cell(place)));
                columns.doubled().forEach(doubled -> doubled.check(name, row));
            });
        }
        var reader = new RowReader(
                layout,
                columns,
                amounts,
                times,
                fixed(name, options.currency(), "--currency", CurrencyMarks::currency),
                fixed(name, options.region(), "--region", Function.identity()),
                fixed(name, options.time(), "--time", times::time).flatMap(Function.identity()));
        return new DonationFile(file, layout, reader);
    }

    private static Stream<FileRow> cells(CsvRecords records, Layout layout) {
        return items(records, layout)
                .flatMap(item -> item instanceof Cells(FileRow row) ? Stream.of(row) : Stream.of());
    }

    private static Stream<Item> items(CsvRecords records, Layout layout) {
        return Stream.generate(records::next)
                .takeWhile(Optional::isPresent)
                .map(Optional::orElseThrow)
                .filter(item -> item.row().line() > layout.header().line());
    }

    private static <T> Optional<T> fixed(String file, Value value, String option, Function<String, T> parse) {
        try {
            return value instanceof Fixed(String text) ? Optional.of(parse.apply(text)) : Optional.empty();
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(file + ": " + e.getMessage() + ". Pass another " + option, e);
        }
    }

    /// What messages call the file.
    public String name() {
        return file.name();
    }

    /// The header as it stands in the file, to begin a file of rejected rows with; nothing if there is none.
    public Optional<String> header() {
        return layout.header().text();
    }

    public char delimiter() {
        return layout.delimiter();
    }

    /// Whether this is a file of rejected rows that an import has written.
    public boolean isRejects() {
        return layout.header().names("rejected");
    }

    /// What the rows mean, in the order of the file. Close the stream.
    public Stream<FileItem> items() {
        return rows().map(row -> switch (row) {
            case TableRow.Gift gift -> new FileItem.Donated(gift, Optional.empty());
            case TableRow.Refund refund -> reader.refund(refund);
            case TableRow.Nothing _ -> new FileItem.LeftOut(row.row(), FileItem.LeftOut.ZERO, Optional.empty());
            case TableRow.Total _ -> new FileItem.LeftOut(row.row(), FileItem.LeftOut.TOTAL, Optional.empty());
            case TableRow.Rejected bad -> new FileItem.Rejected(row.row(), bad.reason(), Optional.empty(), bad.inDoubt());
        });
    }

    /// The rows, in the order of the file. Close the stream.
    public Stream<TableRow> rows() {
        var records = new CsvRecords(file.lines(), layout.delimiter());
        var totals = new TotalRows();
        return items(records, layout)
                .flatMap(item -> switch (item) {
                    case Broken(FileRow row, String reason) -> Stream.of(new TableRow.Rejected(row, reason, false));
                    case Cells(FileRow row) -> reader.read(row, totals, records::parse).stream();
                })
                .onClose(records::close);
    }
}
