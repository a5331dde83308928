package dev.pando.donations.files;

import dev.pando.donations.files.FileOptions.Fixed;
import dev.pando.donations.files.TableRow.Gift;
import dev.pando.donations.files.TableRow.Nothing;
import dev.pando.donations.files.TableRow.Refund;
import dev.pando.donations.files.TableRow.Rejected;
import dev.pando.donations.files.TableRow.Total;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.List;
import java.util.stream.Stream;
import org.joda.money.Money;

/// Reading of files as tests want it: each row as a text.
final class Tables {

    /// Everything in euros, for one region.
    static final FileOptions EUR =
            FileOptions.standard().currency(new Fixed("EUR")).region(new Fixed("x"));

    private Tables() {}

    static List<String> read(Path folder, String content, FileOptions options) {
        return read(folder, content.getBytes(StandardCharsets.UTF_8), options);
    }

    static List<String> read(Path folder, byte[] content, FileOptions options) {
        try {
            Path file = Files.write(folder.resolve("gifts.csv"), content);
            try (Stream<TableRow> rows =
                    DonationFile.open(file, "gifts.csv", options).rows()) {
                return rows.map(Tables::text).toList();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String text(TableRow row) {
        return switch (row) {
            case Gift gift ->
                gift.donor() + " " + gift.amount() + " " + gift.region()
                        + gift.time()
                                .map(time -> " " + time.atOffset(ZoneOffset.UTC).toLocalDate())
                                .orElse("");
            case Refund(FileRow _, Money amount) -> "refund " + amount;
            case Nothing _ -> "nothing";
            case Total(FileRow _, String amount, boolean sum) -> "total " + amount + (sum ? "" : "?");
            case Rejected(FileRow place, String reason, boolean inDoubt) ->
                (inDoubt ? "doubt " : "rejected ") + place.line() + " " + reason;
        };
    }
}
