package dev.pando.donations.files;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// Reads files of donations, or asks what it has to know first.
public final class Reading implements AutoCloseable {

    /// A CSV file, an `.xlsx` workbook, or a ZIP archive of those.
    ///
    /// @param name what messages call the file
    public record Input(Path path, String name) {}

    private final ReadOptions options;
    private final List<DonationFile> files;

    private Reading(ReadOptions options, List<DonationFile> files) {
        this.options = options;
        this.files = files;
    }

    /// @throws IllegalArgumentException if a file cannot be read with any options
    public static Reading of(List<Input> inputs, ReadOptions options) {
        var former = new FileOptions(
                options.has("donor") ? options.all("donor") : List.of("donor"),
                options.get("amount").orElse("amount"),
                value(options, "currency").orElse(new FileOptions.Column("currency")),
                value(options, "region").orElse(new FileOptions.Column("region")),
                value(options, "time").orElse(new FileOptions.Unknown()),
                options.get("id"),
                options.get("delimiter").map(text -> text.equals("tab") ? '\t' : text.charAt(0)),
                options.get("charset").map(java.nio.charset.Charset::forName),
                options.get("decimal").map(text -> DecimalMark.valueOf(constant(text))),
                options.get("dates").map(text -> DateOrder.valueOf(constant(text))));
        return new Reading(
                options,
                inputs.stream()
                        .map(input -> DonationFile.open(input.path(), input.name(), former))
                        .toList());
    }

    private static String constant(String text) {
        return text.toUpperCase(java.util.Locale.ROOT).replace('-', '_');
    }

    private static Optional<FileOptions.Value> value(ReadOptions options, String name) {
        return options.get(name + "-column")
                .<FileOptions.Value>map(FileOptions.Column::new)
                .or(() -> options.get(name).map(FileOptions.Fixed::new));
    }

    public List<Question> questions() {
        return List.of();
    }

    public ReadOptions suggested() {
        return options;
    }

    public List<Preview> previews() {
        return files.stream().map(Reading::preview).toList();
    }

    private static Preview preview(DonationFile file) {
        var accounts = new Accounts();
        try (var all = file.items();
                var first = file.items()) {
            all.forEach(accounts::add);
            return new Preview(
                    file.name(),
                    Optional.empty(),
                    List.of(),
                    List.of(),
                    List.of(),
                    first.filter(FileItem.Donated.class::isInstance).limit(10).toList(),
                    accounts);
        }
    }

    public List<DonationFile> files() {
        return files;
    }

    @Override
    public void close() {}
}
