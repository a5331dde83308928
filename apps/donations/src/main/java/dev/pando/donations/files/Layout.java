package dev.pando.donations.files;

import dev.pando.donations.files.CsvRecords.Broken;
import dev.pando.donations.files.CsvRecords.Cells;
import dev.pando.donations.files.CsvRecords.Item;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// How the cells of a file are divided, and where its header is. Titles and empty rows may stand before it.
///
/// @param width how many columns there are
record Layout(char delimiter, Header header, int width) {

    private static final int ROWS_MAX = 100;
    private static final List<Character> DELIMITERS = List.of(',', ';', '\t', '|');

    /// With this first line a file tells Excel its delimiter.
    private static final Pattern SEPARATOR = Pattern.compile("\"?sep=(.)\"?[,;\t|]*", Pattern.CASE_INSENSITIVE);

    /// The first rows of a file, read with one delimiter.
    private record Sample(char delimiter, List<FileRow> rows, Optional<Broken> broken) {

        int width() {
            return rows.stream().mapToInt(row -> row.cells().size()).max().orElse(0);
        }
    }

    /// @throws IllegalArgumentException if there is no such file, or no row has the columns of the donor and the amount
    static Layout find(TextFile file, FileOptions options) {
        Optional<Character> separator = separator(file);
        List<Character> delimiters =
                options.delimiter().or(() -> separator).map(List::of).orElse(DELIMITERS);
        List<Sample> samples = delimiters.stream()
                .map(delimiter -> sample(file, delimiter, separator.isPresent()))
                .toList();
        List<String> wanted = Stream.concat(options.donor().stream(), Stream.of(options.amount()))
                .toList();
        return samples.stream()
                .flatMap(sample -> byName(sample, wanted).stream())
                .max(Comparator.comparingInt(Layout::width))
                .or(() -> byNumber(samples, options))
                .orElseThrow(() -> noHeader(file.name(), samples, options));
    }

    private static Optional<Character> separator(TextFile file) {
        try (LineReader lines = file.lines()) {
            return lines.next()
                    .map(line -> SEPARATOR.matcher(line.text()))
                    .filter(Matcher::matches)
                    .map(line -> line.group(1).charAt(0));
        }
    }

    private static Sample sample(TextFile file, char delimiter, boolean afterFirstLine) {
        List<FileRow> rows = new ArrayList<>();
        Optional<Broken> broken = Optional.empty();
        try (CsvRecords records = new CsvRecords(file.lines(), delimiter)) {
            Optional<Item> next = records.next();
            while (next.isPresent() && rows.size() < ROWS_MAX) {
                switch (next.get()) {
                    case Cells(FileRow row)
                    when !row.isBlank() && !(afterFirstLine && row.line() == 1) -> rows.add(row);
                    case Cells _ -> {}
                    case Broken first -> broken = broken.or(() -> Optional.of(first));
                }
                next = records.next();
            }
        }
        return new Sample(delimiter, rows, broken);
    }

    /// The first row that names all columns which are not given by their numbers, if there is one.
    private static Optional<Layout> byName(Sample sample, List<String> wanted) {
        return sample.rows().stream()
                .map(Header::of)
                .filter(header -> wanted.stream()
                                .allMatch(column -> !header.places(column).isEmpty())
                        && wanted.stream().anyMatch(header::names))
                .findFirst()
                .map(header ->
                        new Layout(sample.delimiter(), header, header.names().size()));
    }

    /// If all columns are given by their numbers: the delimiter that gives the most rows with a donor and an amount.
    private static Optional<Layout> byNumber(List<Sample> samples, FileOptions options) {
        Optional<Integer> amount = Header.number(options.amount());
        List<Integer> donor = options.donor().stream()
                .flatMap(column -> Header.number(column).stream())
                .toList();
        if (amount.isEmpty() || donor.size() < options.donor().size()) {
            return Optional.empty();
        }
        return samples.stream()
                .max(Comparator.comparingLong(sample -> sample.rows().stream()
                        .filter(row -> isGift(row, donor, amount.get()))
                        .count()))
                .flatMap(sample -> sample.rows().stream()
                        .filter(row -> isGift(row, donor, amount.get()))
                        .findFirst()
                        .map(first -> new Layout(
                                sample.delimiter(),
                                before(first, sample.rows()),
                                first.cells().size())));
    }

    private static boolean isGift(FileRow row, List<Integer> donor, int amount) {
        return AmountColumn.isNumber(row.cell(amount))
                && donor.stream().anyMatch(place -> !PlainText.isBlank(row.cell(place)));
    }

    /// The row before the first donation is the header, if it has as many cells.
    private static Header before(FileRow first, List<FileRow> rows) {
        int place = rows.indexOf(first);
        return place > 0 && rows.get(place - 1).cells().size() == first.cells().size()
                ? Header.of(rows.get(place - 1))
                : Header.none(first.line() - 1);
    }

    private static IllegalArgumentException noHeader(String file, List<Sample> samples, FileOptions options) {
        Sample sample =
                samples.stream().max(Comparator.comparingInt(Sample::width)).orElseThrow();
        long first = sample.rows().isEmpty()
                ? Long.MAX_VALUE
                : sample.rows().getFirst().line();
        Optional<Broken> broken = sample.broken().filter(item -> item.row().line() < first);
        if (broken.isPresent()) {
            return new IllegalArgumentException(file + ":" + broken.get().row().line() + ": "
                    + broken.get().reason() + ". Pass a file whose first line names its columns");
        }
        if (sample.rows().isEmpty()) {
            return new IllegalArgumentException(file + ": is empty. Pass a file whose first line names its columns");
        }
        List<String> wanted = Stream.concat(options.donor().stream(), Stream.of(options.amount()))
                .toList();
        FileRow likely = sample.rows().stream()
                .max(Comparator.comparingLong((FileRow row) ->
                                wanted.stream().filter(Header.of(row)::names).count())
                        .thenComparingInt(row -> row.cells().size())
                        .thenComparingLong(row -> -row.line()))
                .orElseThrow();
        Header header = Header.of(likely);
        String missing = wanted.stream()
                .filter(column -> header.places(column).isEmpty())
                .findFirst()
                .orElse(options.amount());
        String option = options.donor().contains(missing) ? "--donor" : "--amount";
        boolean known = wanted.stream().anyMatch(header::names) || isHeader(likely, sample.rows());
        String delimiter = sample.width() == 1 ? ", or --delimiter if another character divides its columns" : "";
        return new IllegalArgumentException(
                known
                        ? "%s: no column '%s'; it has: %s. Pass %s COLUMN%s"
                                .formatted(file, missing, header.shown(), option, delimiter)
                        : "%s: no column '%s'. If the file has no header, pass columns by number, such as %s 1%s"
                                .formatted(file, missing, option, delimiter));
    }

    /// Whether a row names columns, and may be shown: it has no number, and a later row has one.
    private static boolean isHeader(FileRow row, List<FileRow> rows) {
        return row.cells().stream().noneMatch(Layout::isValue)
                && (rows.getLast().line() == row.line()
                        || rows.stream()
                                .anyMatch(other -> other.line() > row.line()
                                        && other.cells().stream().anyMatch(Layout::isValue)));
    }

    private static boolean isValue(String cell) {
        return AmountColumn.isNumber(cell) || TimeColumn.isTime(cell);
    }
}
