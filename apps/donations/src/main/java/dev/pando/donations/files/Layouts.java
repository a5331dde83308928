package dev.pando.donations.files;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The built-in layouts: the resources `NAME.layout`, which are saved [ReadOptions] with lines `match = COLUMN`. A
/// header that has all of those columns is recognised.
final class Layouts {

    private static final String MATCH = "match = ";

    /// Ids, derived or not, depend on these options.
    private static final List<String> IDENTIFYING =
            List.of("id", "refund-id", "refund-of", "time-column", "zone-column", "refund-time-column");

    record Layout(String name, List<String> required, ReadOptions options) {

        /// The options that apply to a file. Providers let users choose the columns, so absent ones are dropped.
        ReadOptions optionsFor(Header header, ReadOptions given) {
            ReadOptions result = options;
            for (var entry : options.asMap().entrySet()) {
                String label = OptionTable.option(entry.getKey()).label();
                if (label.startsWith("COLUMN")) {
                    result = result.replacing(
                            entry.getKey(),
                            entry.getValue().stream()
                                    .filter(value -> header.has(
                                            label.equals("COLUMN")
                                                    ? value
                                                    : Rule.of(value).column()))
                                    .toList());
                }
            }
            if (keepsDerivedIds(given)) {
                for (String name : IDENTIFYING) {
                    result = result.without(name);
                }
            }
            if (given.has("time") || given.has("time-column")) {
                result = result.without("time-column");
            }
            if (given.has("zone") || given.all("time-column").size() == 1) {
                result = result.without("zone-column");
            }
            return header.has("region") ? result.without("region") : result;
        }

        /// Releases without layouts needed `donor` for the files of providers. Such a command has to give the same
        /// ids as then, or repeating it would record the file twice.
        boolean keepsDerivedIds(ReadOptions given) {
            return given.has("donor") && !given.has("layout");
        }
    }

    private static final List<Layout> ALL =
            OptionTable.LAYOUTS.stream().map(Layouts::load).toList();

    private Layouts() {}

    private static Layout load(String name) {
        try (InputStream in = Objects.requireNonNull(Layouts.class.getResourceAsStream(name + ".layout"), name)) {
            List<String> lines = new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
            return new Layout(
                    name,
                    lines.stream()
                            .filter(line -> line.startsWith(MATCH))
                            .map(line -> line.substring(MATCH.length()))
                            .toList(),
                    ReadOptions.parse(lines.stream()
                            .filter(line -> !line.startsWith(MATCH))
                            .collect(Collectors.joining("\n"))));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Stream<Layout> allowedBy(ReadOptions given) {
        return ALL.stream().filter(layout -> !given.has("layout") || given.is("layout", layout.name()));
    }

    /// The layout that a header has. One that the user names needs only its amount column. No provider has a column
    /// `donor`, and earlier releases read such a file without options.
    static Optional<Layout> of(Header header, ReadOptions given) {
        return allowedBy(given)
                .filter(layout -> given.has("layout") || layout.required().contains("donor") || !header.has("donor"))
                .filter(layout -> (given.has("layout") ? layout.options().all("amount") : layout.required())
                        .stream().allMatch(header::has))
                .findFirst();
    }
}
