package dev.pando.donations.files;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Where the parts of a donation stand in a row.
///
/// @param used the places of all columns that an option names
/// @param missing the columns that an option names and the header lacks
/// @param doubled the columns whose names the header repeats
record Columns(
        List<Integer> donor,
        List<Integer> donorFallback,
        List<Integer> amounts,
        Optional<Integer> currency,
        Optional<Integer> region,
        List<Integer> time,
        Optional<Integer> zone,
        Optional<Integer> id,
        Optional<Integer> source,
        Optional<Integer> refunded,
        Optional<Integer> refundTime,
        Optional<Integer> refundOf,
        Optional<Integer> refundId,
        Optional<Integer> fee,
        boolean rejectsAnonymous,
        Set<Integer> used,
        List<Missing> missing,
        List<Doubled> doubled) {

    record Missing(String option, String name) {}

    /// A name that several columns have. That is harmless as long as their cells are the same.
    record Doubled(String option, String name, List<Integer> places) {

        boolean differIn(FileRow row) {
            String first = row.cell(places.getFirst());
            return places.stream().anyMatch(place -> !row.cell(place).equals(first));
        }

        String problem() {
            return "the columns %s are all named '%s' and differ"
                    .formatted(
                            places.stream()
                                    .map(place -> String.valueOf(place + 1))
                                    .collect(Collectors.joining(", ")),
                            name);
        }
    }

    /// Looks the columns up in a header.
    private record Search(
            Header header, ReadOptions options, Set<Integer> used, List<Missing> missing, List<Doubled> doubled) {

        List<Integer> all(String option) {
            List<Integer> found = new ArrayList<>();
            for (String value : options.all(option)) {
                String column = OptionTable.isRule(option) ? Rule.of(value).column() : value;
                List<Integer> places = header.places(column);
                if (places.isEmpty()) {
                    missing.add(new Missing(option, column));
                } else {
                    found.add(places.getFirst());
                    used.addAll(places);
                }
                if (places.size() > 1 && !OptionTable.isRule(option)) {
                    doubled.add(new Doubled(option, column, places));
                }
            }
            return found.stream().distinct().toList();
        }

        Optional<Integer> one(String option) {
            return all(option).stream().findFirst();
        }
    }

    static Columns of(Header header, ReadOptions options) {
        var search = new Search(header, options, new HashSet<>(), new ArrayList<>(), new ArrayList<>());
        options.asMap().keySet().stream().filter(OptionTable::isRule).forEach(search::all);
        return new Columns(
                search.all("donor"),
                search.all("donor-fallback"),
                search.all("amount"),
                search.one("currency-column"),
                search.one("region-column"),
                search.all("time-column"),
                search.one("zone-column"),
                search.one("id"),
                search.one("source-column"),
                search.one("refunded-column"),
                search.one("refund-time-column"),
                search.one("refund-of"),
                search.one("refund-id"),
                search.one("fee-column"),
                options.is("anonymous", "reject"),
                search.used(),
                search.missing(),
                search.doubled());
    }

    /// Whether a total, too, may have something in a column.
    boolean isOfTotals(int place) {
        return donor.contains(place)
                || amounts.contains(place)
                || currency.equals(Optional.of(place))
                || region.equals(Optional.of(place));
    }

    /// The date and the time of day of a row, as one text.
    String time(FileRow row) {
        return time.isEmpty() || PlainText.isBlank(row.cell(time.getFirst())) ? "" : joined(row, time);
    }

    /// One column is taken as it is; the parts of a name from several are put together.
    String donor(FileRow row) {
        String name = donor.size() == 1 ? row.cell(donor.getFirst()) : joined(row, donor);
        return PlainText.isBlank(name)
                ? donorFallback.stream()
                        .map(row::cell)
                        .filter(cell -> !PlainText.isBlank(cell))
                        .findFirst()
                        .orElse("")
                : name;
    }

    private static String joined(FileRow row, List<Integer> places) {
        return places.stream()
                .map(row::cell)
                .map(String::strip)
                .filter(part -> !PlainText.isBlank(part))
                .collect(Collectors.joining(" "));
    }
}
