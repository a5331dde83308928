package dev.pando.cli.imports;

import com.fasterxml.jackson.databind.JsonNode;
import dev.pando.cli.UsageException;
import dev.pando.donations.FileImport;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/// A running donation service. It gets the files in a ZIP archive, reads them with the same options, and records their
/// donations itself.
final class ServiceImport implements Destination {

    private static final Duration PAUSE_MIN = Duration.ofMillis(50);
    private static final Duration PAUSE_MAX = Duration.ofSeconds(1);
    private static final int NAME_LENGTH_MAX = 190;

    private final ServiceClient client;
    private final ReadingOptions reading;

    /// By the names under which they are sent.
    private final Map<String, SentFile> files = new LinkedHashMap<>();

    /// @param name what messages call it
    record SentFile(String name, Path path) {}

    ServiceImport(ServiceClient client, ReadingOptions reading, List<SentFile> files) {
        this.client = client;
        this.reading = reading;
        files.forEach(this::add);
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

    private void pack(Path archive) throws IOException {
        try (var zip = new ZipOutputStream(Files.newOutputStream(archive))) {
            for (var file : files.entrySet()) {
                zip.putNextEntry(new ZipEntry(file.getKey()));
                Files.copy(file.getValue().path(), zip);
                zip.closeEntry();
            }
        }
    }

    /// The service lists an import under the names of its files. It gets no folders, and no name that it would refuse
    /// or take for a hidden file.
    private void add(SentFile file) {
        String base = file.name().replaceFirst("(?s).*[/\\\\]", "").replaceAll("^\\.|\\p{Cc}", "_");
        String name = base.substring(Math.max(0, base.length() - NAME_LENGTH_MAX));
        String unique = name;
        for (int copy = 2; files.containsKey(unique); copy++) {
            unique = "(" + copy + ") " + name;
        }
        files.put(unique, file);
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
        status.path("overlapping").forEach(place -> places.add(local(place.asText())));
        return places;
    }

    /// A text that begins with the name of a sent file, with the name that the user gave instead.
    private String local(String text) {
        return files.entrySet().stream()
                .filter(file -> text.startsWith(file.getKey()))
                .max(Comparator.comparingInt(file -> file.getKey().length()))
                .map(file ->
                        file.getValue().name() + text.substring(file.getKey().length()))
                .orElse(text);
    }

    /// The parameters are called as the options.
    private String query(boolean dryRun) {
        var query = new StringJoiner("&");
        add(query, "source", reading.source());
        add(query, "overlap", ReadingOptions.word(reading.overlap()));
        add(query, "dry-run", String.valueOf(dryRun));
        reading.options().asMap().forEach((name, values) -> values.forEach(value -> add(query, name, value)));
        return query.toString();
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
