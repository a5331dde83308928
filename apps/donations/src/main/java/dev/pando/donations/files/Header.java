package dev.pando.donations.files;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The names of the columns of a file, or nothing if the file has none.
///
/// @param line the last line before the donations; 0 if they begin on the first
/// @param text as it stands in the file
/// @param byName the places of each name, so that a look-up for each column takes linear time in all
/// @param byFoldedName the same for [PlainText#folded] names
record Header(
        long line,
        List<String> names,
        Optional<String> text,
        Map<String, List<Integer>> byName,
        Map<String, List<Integer>> byFoldedName) {

    private static final int SHOWN_MAX = 500;

    static Header none(long line) {
        return new Header(line, List.of(), Optional.empty(), Map.of(), Map.of());
    }

    static Header of(FileRow row) {
        return new Header(
                row.lastLine(),
                row.cells(),
                Optional.of(row.text()),
                index(row, String::strip),
                index(row, PlainText::folded));
    }

    private static Map<String, List<Integer>> index(FileRow row, UnaryOperator<String> key) {
        return IntStream.range(0, row.cells().size())
                .boxed()
                .collect(Collectors.groupingBy(place -> key.apply(row.cells().get(place))));
    }

    /// The places of a column: one, or several if the header repeats its name, or none.
    List<Integer> places(String column) {
        List<Integer> exact = byName.getOrDefault(column.strip(), List.of());
        if (!exact.isEmpty()) {
            return exact;
        }
        String wanted = PlainText.folded(column);
        List<Integer> alike = wanted.isEmpty() ? List.of() : byFoldedName.getOrDefault(wanted, List.of());
        if (!alike.isEmpty()) {
            return alike;
        }
        if (!column.contains("|")) {
            return number(column).filter(place -> names.isEmpty() || place < names.size()).stream()
                    .toList();
        }
        return Stream.of(column.split("\\|", -1))
                .filter(name -> !name.isBlank() && has(name))
                .findFirst()
                .map(this::places)
                .orElse(List.of());
    }

    boolean has(String column) {
        return !places(column).isEmpty();
    }

    /// The name of a column on one line, or its number if it has none.
    String name(int place) {
        String name = place < names.size() ? PlainText.of(names.get(place)) : "";
        return name.isEmpty() ? String.valueOf(place + 1) : name;
    }

    /// How an option refers to a column: by its name, unless that is ambiguous.
    String reference(int place) {
        String name = name(place);
        boolean plain = !name.contains("=") && !name.endsWith("!") && !name.startsWith("-") && !name.startsWith("@");
        return plain && places(name).equals(List.of(place)) ? name : String.valueOf(place + 1);
    }

    boolean has(Vocabulary words) {
        return !among(words).isEmpty();
    }

    List<String> references(List<Integer> places) {
        return places.stream().map(this::reference).toList();
    }

    /// The places of the columns whose names are among some words.
    List<Integer> among(Vocabulary words) {

        return IntStream.range(0, names.size())
                .filter(i -> !names.get(i).isEmpty() && words.has(names.get(i)))
                .boxed()
                .toList();
    }

    /// The place of a column that is given by its number, from 1.
    static Optional<Integer> number(String column) {
        return column.strip().matches("[1-9][0-9]{0,4}")
                ? Optional.of(Integer.parseInt(column.strip()) - 1)
                : Optional.empty();
    }

    /// Whether this is no row of donations but the header again, as where files were put together.
    boolean isRepeatedBy(FileRow row) {
        return !names.isEmpty() && row.cells().equals(names);
    }

    /// On one line. What may be a donation is not shown.
    String shown() {
        String shown =
                String.join(", ", names.subList(0, FileRow.filledWidth(names))).replaceAll("\\p{Cntrl}", " ");
        return shown.length() <= SHOWN_MAX ? shown : shown.substring(0, SHOWN_MAX) + "…";
    }
}
