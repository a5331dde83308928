package dev.pando.donations.files;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Where the parts of a donation stand in a row.
///
/// @param places by the option that names the columns
/// @param used the places of all columns that an option names
/// @param missing the columns that an option names and the header lacks
/// @param doubled the columns whose names the header repeats
record Columns(Map<String, List<Integer>> places, Set<Integer> used, List<Missing> missing, List<Doubled> doubled) {

    record Missing(String option, String name) {}

    /// A name that several columns have. That is harmless as long as their cells are the same.
    record Doubled(String option, String name, List<Integer> places) {

        boolean differIn(FileRow row) {
            String first = row.cell(places.getFirst());
            return places.stream().anyMatch(place -> !row.cell(place).equals(first));
        }

        String problem() {
            Stream<String> numbers = places.stream().map(place -> String.valueOf(place + 1));
            return "the columns " + numbers.collect(Collectors.joining(", ")) + " are all named '" + name
                    + "' and differ";
        }
    }

    static Columns of(Header header, ReadOptions options) {
        var columns = new Columns(new HashMap<>(), new HashSet<>(), new ArrayList<>(), new ArrayList<>());
        for (ReadOptions.Option option : OptionTable.options()) {
            for (String value : options.all(option.name())) {
                OptionTable.column(option.name(), value)
                        .filter(_ -> !option.name().equals("ignore"))
                        .ifPresent(column -> columns.add(option.name(), column, header.places(column)));
            }
        }
        return columns;
    }

    private void add(String option, String column, List<Integer> found) {
        used.addAll(found);
        if (found.isEmpty()) {
            missing.add(new Missing(option, column));
        } else if (!all(option).contains(found.getFirst())) {
            places.computeIfAbsent(option, _ -> new ArrayList<>()).add(found.getFirst());
        }
        if (found.size() > 1 && !OptionTable.isRule(option)) {
            doubled.add(new Doubled(option, column, found));
        }
    }

    List<Integer> all(String option) {
        return places.getOrDefault(option, List.of());
    }

    Optional<Integer> one(String option) {
        return Optional.ofNullable(places.get(option)).map(List::getFirst);
    }

    /// The cell in the column that an option names; empty if there is none.
    String cell(FileRow row, String option) {
        return one(option).map(row::cell).orElse("");
    }

    List<Integer> amounts() {
        return all("amount");
    }

    /// Whether a total, too, may have something in a column.
    boolean isOfTotals(int place) {
        return Stream.of("donor", "amount", "currency-column", "region-column")
                .anyMatch(option -> all(option).contains(place));
    }

    /// The date and the time of day of a row, as one text.
    String time(FileRow row) {
        return PlainText.isBlank(cell(row, "time-column")) ? "" : joined(row, all("time-column"));
    }

    /// One column is taken as it is; the parts of a name from several are put together.
    String donor(FileRow row) {
        String name = all("donor").size() == 1 ? cell(row, "donor") : joined(row, all("donor"));
        for (int place : all("donor-fallback")) {
            name = PlainText.isBlank(name) ? row.cell(place) : name;
        }
        return name;
    }

    private static String joined(FileRow row, List<Integer> places) {
        var text = new StringJoiner(" ");
        for (int place : places) {
            if (!PlainText.isBlank(row.cell(place))) {
                text.add(row.cell(place).strip());
            }
        }
        return text.toString();
    }
}
