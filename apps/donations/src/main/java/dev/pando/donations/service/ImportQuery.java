package dev.pando.donations.service;

import dev.pando.donations.FileImport.Overlap;
import dev.pando.donations.files.DateOrder;
import dev.pando.donations.files.DecimalMark;
import dev.pando.donations.files.FileOptions;
import dev.pando.donations.files.FileOptions.Column;
import dev.pando.donations.files.FileOptions.Fixed;
import dev.pando.donations.files.FileOptions.Unknown;
import io.helidon.webserver.http.ServerRequest;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// How to read a file that is sent. The parameters are called as the options of `pando import`.
///
/// @param source where the donations come from
/// @param overlap what it means that some of them are recorded already
/// @param dryRun whether nothing is to be recorded
record ImportQuery(String source, Overlap overlap, boolean dryRun, FileOptions options) {

    private static final String[] NAMES = {
        "source",
        "donor",
        "amount",
        "currency",
        "currency-column",
        "region",
        "region-column",
        "time",
        "time-column",
        "id",
        "delimiter",
        "charset",
        "decimal",
        "dates",
        "overlap",
        "dry-run"
    };

    /// @throws Problem if a parameter is unknown or cannot be used
    static ImportQuery of(ServerRequest request) {
        Parameters given = Parameters.ofLists(request, List.of("donor"), NAMES);
        String source = given.text("source")
                .orElseThrow(() -> Problem.field("source", "is missing; say where the donations come from"));
        FileOptions options = new FileOptions(
                given.has("donor") ? given.all("donor") : List.of("donor"),
                given.text("amount").orElse("amount"),
                value(given, "currency").orElse(new Column("currency")),
                value(given, "region").orElse(new Column("region")),
                value(given, "time").orElse(new Unknown()),
                given.text("id"),
                given.text("delimiter").map(ImportQuery::delimiter),
                given.text("charset").map(name -> StrictJson.checked("charset", name, ImportQuery::charset)),
                constant(given, "decimal", DecimalMark.values()),
                constant(given, "dates", DateOrder.values()));
        return new ImportQuery(
                source,
                constant(given, "overlap", Overlap.values()).orElse(Overlap.ASK),
                given.text("dry-run").map(ImportQuery::isTrue).orElse(false),
                options);
    }

    private static Optional<FileOptions.Value> value(Parameters given, String name) {
        Optional<FileOptions.Value> fixed = given.text(name).map(Fixed::new);
        Optional<FileOptions.Value> column = given.text(name + "-column").map(Column::new);
        if (fixed.isPresent() && column.isPresent()) {
            throw Problem.field(name, "is given, and so is " + name + "-column; send one of them");
        }
        return fixed.or(() -> column);
    }

    private static boolean isTrue(String text) {
        return switch (text) {
            case "true" -> true;
            case "false" -> false;
            default -> throw Problem.field("dry-run", "is neither true nor false");
        };
    }

    private static char delimiter(String text) {
        if (text.equals("tab")) {
            return '\t';
        }
        if (text.length() != 1 || text.equals("\"")) {
            throw Problem.field("delimiter", "is not one character, nor tab");
        }
        return text.charAt(0);
    }

    private static Charset charset(String name) {
        if (!name.matches("[A-Za-z0-9._:+-]{1,40}") || !Charset.isSupported(name)) {
            throw new IllegalArgumentException("is unknown; try UTF-8 or windows-1252");
        }
        return Charset.forName(name);
    }

    private static <E extends Enum<E>> Optional<E> constant(Parameters given, String name, E[] constants) {
        return given.text(name)
                .map(text -> Stream.of(constants)
                        .filter(one -> word(one).equals(text))
                        .findFirst()
                        .orElseThrow(() -> Problem.field(
                                name,
                                "is none of "
                                        + Stream.of(constants)
                                                .map(ImportQuery::word)
                                                .collect(Collectors.joining(", ")))));
    }

    private static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
