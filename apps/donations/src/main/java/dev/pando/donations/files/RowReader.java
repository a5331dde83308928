package dev.pando.donations.files;

import de.siegmar.fastcsv.reader.CsvParseException;
import dev.pando.donations.files.TableRow.Gift;
import dev.pando.donations.files.TableRow.Nothing;
import dev.pando.donations.files.TableRow.Refund;
import dev.pando.donations.files.TableRow.Rejected;
import dev.pando.donations.files.TableRow.Total;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.joda.money.CurrencyUnit;
import org.joda.money.Money;

/// Makes donations of the rows of a file.
///
/// @param currency that of all rows, if they have none of their own; so are `region` and `time`
record RowReader(
        Layout layout,
        Columns columns,
        AmountColumn amounts,
        TimeColumn times,
        Optional<CurrencyUnit> currency,
        Optional<String> region,
        Optional<Instant> time) {

    private static final Pattern LINE_END = Pattern.compile("\r\n|\r|\n");

    /// What a row is; nothing if it is empty.
    ///
    /// @param parse divides a line into cells
    Optional<TableRow> read(FileRow row, TotalRows totals, Function<String, List<String>> parse) {
        if (row.isBlank() || layout.header().isRepeatedBy(row)) {
            return Optional.empty();
        }
        try {
            return Optional.of(read(row, totals, row.lastLine() > row.line(), parse));
        } catch (IllegalArgumentException e) {
            String extent = row.lastLine() > row.line() ? " (the row ends on line " + row.lastLine() + ")" : "";
            return Optional.of(new Rejected(row, e.getMessage() + extent, e instanceof Doubt));
        }
    }

    private TableRow read(FileRow row, TotalRows totals, boolean spansLines, Function<String, List<String>> parse) {
        String donor = donor(row);
        String written = row.cell(columns.amount());
        if (totals.isTotal(row, donor, written)) {
            var total = new Total(row, PlainText.of(written), totals.isSum(written));
            totals.startAgain();
            return total;
        }
        requireWidth(row);
        if (spansLines && row.cells().stream().anyMatch(cell -> holdsRow(cell, parse))) {
            throw new IllegalArgumentException("broken quoting: a quoted cell holds whole rows");
        }
        if (PlainText.isBlank(donor)) {
            throw new IllegalArgumentException("donor is blank");
        }
        Money amount = amount(row);
        totals.add(amount.getAmount());
        if (amount.isZero()) {
            return new Nothing(row);
        }
        return amount.isNegative() ? new Refund(row, amount.negated()) : gift(row, donor, amount);
    }

    FileItem refund(Refund refund) {
        Gift gift = gift(refund.row(), donor(refund.row()), refund.amount());
        return new FileItem.Refunded(
                gift.row(), gift.donor(), gift.amount(), gift.region(), gift.time(), gift.id(), Optional.empty(), false);
    }

    private Gift gift(FileRow row, String donor, Money amount) {
        return new Gift(
                row,
                donor,
                amount,
                columns.region()
                        .map(place -> region(row.cell(place)))
                        .or(() -> region)
                        .orElseThrow(),
                columns.time().map(place -> times.time(row.cell(place))).orElse(time),
                columns.id().map(place -> id(row.cell(place))));
    }

    /// Cells that are missing or empty at the end of a row do not matter.
    private void requireWidth(FileRow row) {
        int cells = row.cells().size();
        boolean more = cells > layout.width()
                && !row.cells().subList(layout.width(), cells).stream().allMatch(PlainText::isBlank);
        if (more || columns.amount() >= cells) {
            throw new IllegalArgumentException(cells + " cells where "
                    + (layout.header().names().isEmpty() ? "the first row" : "the header") + " has " + layout.width());
        }
    }

    /// One column is taken as it is; the parts of a name from several are put together.
    private String donor(FileRow row) {
        return columns.donor().size() == 1
                ? row.cell(columns.donor().getFirst())
                : columns.donor().stream()
                        .map(row::cell)
                        .map(String::strip)
                        .filter(part -> !PlainText.isBlank(part))
                        .collect(Collectors.joining(" "));
    }

    private Money amount(FileRow row) {
        CurrencyUnit unit = columns.currency()
                .map(place -> CurrencyMarks.currency(row.cell(place)))
                .or(() -> currency)
                .orElseThrow();
        return amounts.amount(row.cell(columns.amount()), unit);
    }

    private static String region(String cell) {
        String region = PlainText.of(cell);
        if (region.isEmpty()) {
            throw new IllegalArgumentException("region is blank");
        }
        return region;
    }

    private static String id(String cell) {
        String id = cell.strip();
        if (id.isEmpty()) {
            throw new IllegalArgumentException("donation id is blank");
        }
        if (WrittenNumber.isRounded(id)) {
            throw new IllegalArgumentException(
                    "donation id was rounded by a spreadsheet. Save the file again with the column formatted as text");
        }
        return id;
    }

    /// Two stray quotes some rows apart look like one legal cell. If a line between them is a donation by itself,
    /// the rows must not vanish silently, nor be recorded on a guess: someone may have typed them into that cell.
    private boolean holdsRow(String cell, Function<String, List<String>> parse) {
        String[] parts = LINE_END.split(cell, -1);
        return parts.length > 2 && Arrays.stream(parts, 1, parts.length - 1).anyMatch(line -> isGift(line, parse));
    }

    private boolean isGift(String line, Function<String, List<String>> parse) {
        try {
            var row = new FileRow(0, 0, line, parse.apply(line));
            requireWidth(row);
            return !PlainText.isBlank(donor(row)) && AmountColumn.isNumber(row.cell(columns.amount()));
        } catch (CsvParseException | IllegalArgumentException _) {
            return false;
        }
    }
}
