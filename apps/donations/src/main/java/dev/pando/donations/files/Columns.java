package dev.pando.donations.files;

import dev.pando.donations.files.FileOptions.Column;
import dev.pando.donations.files.FileOptions.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Where the parts of a donation stand in a row.
///
/// @param doubled the columns whose names the header repeats
record Columns(
        List<Integer> donor,
        int amount,
        Optional<Integer> currency,
        Optional<Integer> region,
        Optional<Integer> time,
        Optional<Integer> id,
        List<Doubled> doubled) {

    /// A name that several columns have. That is harmless as long as their cells are the same.
    record Doubled(String option, String name, List<Integer> places) {

        void check(String file, FileRow row) {
            String first = row.cell(places.getFirst());
            for (int place : places) {
                if (!row.cell(place).equals(first)) {
                    throw new IllegalArgumentException(
                            "%s:%d: the columns %s are all named '%s' and differ. Pass the number of one, such as %s %d"
                                    .formatted(
                                            file,
                                            row.line(),
                                            String.join(
                                                    ", ",
                                                    places.stream()
                                                            .map(number -> String.valueOf(number + 1))
                                                            .toList()),
                                            name,
                                            option,
                                            places.getFirst() + 1));
                }
            }
        }
    }

    /// Looks the columns up in a header.
    private record Search(String file, Header header, List<Doubled> doubled) {

        int place(String column, String option, String otherwise) {
            List<Integer> places = header.places(column);
            if (places.isEmpty()) {
                String has = header.names().isEmpty() ? "" : "; it has: " + header.shown();
                throw new IllegalArgumentException(
                        "%s: no column '%s'%s. Pass %s%s COLUMN".formatted(file, column, has, otherwise, option));
            }
            if (places.size() > 1) {
                doubled.add(new Doubled(option, column, places));
            }
            return places.getFirst();
        }

        Optional<Integer> place(Value value, String option, String example) {
            return value instanceof Column(String name)
                    ? Optional.of(place(name, option + "-column", option + " " + example + ", or "))
                    : Optional.empty();
        }
    }

    /// @throws IllegalArgumentException if the header lacks one
    static Columns of(String file, Header header, FileOptions options) {
        var search = new Search(file, header, new ArrayList<>());
        return new Columns(
                options.donor().stream()
                        .map(column -> search.place(column, "--donor", ""))
                        .toList(),
                search.place(options.amount(), "--amount", ""),
                search.place(options.currency(), "--currency", "CODE"),
                search.place(options.region(), "--region", "NAME"),
                search.place(options.time(), "--time", "DATE"),
                options.id().map(column -> search.place(column, "--id", "")),
                search.doubled());
    }
}
