package dev.pando.cli.imports;

import com.fasterxml.jackson.databind.JsonNode;
import dev.pando.cli.UsageException;
import dev.pando.donations.FileImport;
import dev.pando.donations.files.FileOptions;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/// A running donation service. It gets the files in a ZIP archive, reads them with the same options, and records their
/// donations itself.
final class ServiceImport implements Destination {

    private static final Duration PAUSE_MIN = Duration.ofMillis(50);
    private static final Duration PAUSE_MAX = Duration.ofSeconds(1);
    private static final String SUFFIX = ".csv";

    private final ServiceClient client;
    private final ReadingOptions reading;
    private final List<SentFile> files;

    /// @param name what messages call it
    record SentFile(String name, Path path) {}

    ServiceImport(ServiceClient client, ReadingOptions reading, List<SentFile> files) {
        this.client = client;
        this.reading = reading;
        this.files = List.copyOf(files);
    }

    @Override
    public ImportReport.Recorded record(FileImport gifts, boolean dryRun, Progress progress)
            throws InterruptedException {
        JsonNode status = begin(dryRun);
        String path = "/imports/" + encoded(status.path("id").asText());
        Duration pause = PAUSE_MIN;
        while (!status.path("state").asText().matches("done|failed")) {
            Thread.sleep(pause);
            pause = pause.multipliedBy(2).compareTo(PAUSE_MAX) < 0 ? pause.multipliedBy(2) : PAUSE_MAX;
            status = client.get(path)
                    .orElseThrow(
                            () -> new UsageException("the node that ran the import has stopped, and some donations may"
                                    + " be missing. Run the same command again to go on"));
            if (status.path("state").asText().equals("recording")) {
                progress.at(result(status).done(), status.path("donations").asLong());
            }
        }
        if (!status.path("overlapping").isEmpty()) {
            throw Destination.question(
                    status.path("known").asLong(), status.path("donations").asLong(), places(status));
        }
        if (status.has("problem")) {
            throw new UsageException("the service has not recorded all: "
                    + status.path("problem").asText());
        }
        return result(status);
    }

    private JsonNode begin(boolean dryRun) throws InterruptedException {
        try {
            Path archive = Files.createTempFile("pando-import", ".zip");
            // Also when the command is interrupted: it has the names of donors.
            archive.toFile().deleteOnExit();
            try {
                pack(archive);
                return client.post("/imports?" + query(dryRun), "application/zip", archive);
            } finally {
                Files.deleteIfExists(archive);
            }
        } catch (IOException e) {
            throw new UsageException("the files cannot be packed to be sent: " + e.getMessage(), e);
        }
    }

    /// The service need not know what the files are called here.
    private void pack(Path archive) throws IOException {
        try (var zip = new ZipOutputStream(Files.newOutputStream(archive))) {
            for (int i = 0; i < files.size(); i++) {
                zip.putNextEntry(new ZipEntry(i + SUFFIX));
                Files.copy(files.get(i).path(), zip);
                zip.closeEntry();
            }
        }
    }

    private static ImportReport.Recorded result(JsonNode status) {
        return new ImportReport.Recorded(
                status.path("recorded").asLong(),
                status.path("known").asLong(),
                status.path("different").asLong());
    }

    /// The places of an overlap, with the names that the files have here.
    private List<String> places(JsonNode status) {
        List<String> places = new ArrayList<>();
        for (JsonNode place : status.path("overlapping")) {
            String text = place.asText();
            int end = text.indexOf(SUFFIX);
            places.add(
                    files.get(Integer.parseInt(text.substring(0, end))).name() + text.substring(end + SUFFIX.length()));
        }
        return places;
    }

    /// The parameters are called as the options.
    private String query(boolean dryRun) {
        FileOptions options = reading.fileOptions();
        var query = new StringJoiner("&");
        add(query, "source", reading.source());
        add(query, "overlap", ReadingOptions.word(reading.overlap()));
        add(query, "dry-run", String.valueOf(dryRun));
        options.donor().forEach(column -> add(query, "donor", column));
        add(query, "amount", options.amount());
        add(query, "currency", options.currency());
        add(query, "region", options.region());
        add(query, "time", options.time());
        options.id().ifPresent(column -> add(query, "id", column));
        options.delimiter().ifPresent(one -> add(query, "delimiter", one == '\t' ? "tab" : String.valueOf(one)));
        options.charset().ifPresent(charset -> add(query, "charset", charset.name()));
        options.decimal().ifPresent(mark -> add(query, "decimal", ReadingOptions.word(mark)));
        options.dates().ifPresent(order -> add(query, "dates", ReadingOptions.word(order)));
        return query.toString();
    }

    private static void add(StringJoiner query, String name, FileOptions.Value value) {
        switch (value) {
            case FileOptions.Fixed(String text) -> add(query, name, text);
            case FileOptions.Column(String column) -> add(query, name + "-column", column);
            case FileOptions.Unknown() -> {}
        }
    }

    private static void add(StringJoiner query, String name, String value) {
        query.add(name + "=" + encoded(value));
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }

    @Override
    public void close() {
        client.close();
    }
}
