package dev.pando.donations.service;

import io.helidon.webserver.http.ServerRequest;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/// The files of a request: one CSV file, or several in a ZIP archive. They are in a folder that only its owner can
/// read.
final class Upload implements AutoCloseable {

    private static final String CSV = "text/csv";
    private static final String ZIP = "application/zip";
    private static final Duration TIME = Duration.ofMinutes(10);
    private static final int FILES_MAX = 1_000;
    private static final int NAME_LENGTH_MAX = 200;
    private static final int BUFFER = 1 << 16;

    private final Path folder;
    private final Path body;
    private final List<NamedFile> files = new ArrayList<>();
    private long room;

    /// @param name what messages call it
    record NamedFile(String name, Path path) {}

    private Upload(Path folder, long bytesMax) {
        this.folder = folder;
        this.body = folder.resolve("body");
        this.room = bytesMax;
    }

    /// Saves the body of a request.
    ///
    /// @param bytesMax how large all files may be together
    /// @throws Problem if it is neither, or too large
    static Upload receive(ServerRequest request, long bytesMax) throws IOException {
        String type = RequestBody.requireType(request, CSV, ZIP);
        var upload = new Upload(Files.createTempDirectory("pando-import"), bytesMax);
        try {
            RequestBody.save(request, upload.body, bytesMax, TIME);
            if (type.equals(CSV)) {
                upload.files.add(new NamedFile("the file", upload.body));
            } else {
                upload.unpack();
            }
            return upload;
        } catch (IOException | RuntimeException e) {
            upload.close();
            throw e;
        }
    }

    /// Names of entries are never used as paths.
    private void unpack() throws IOException {
        try (ZipFile archive = new ZipFile(body.toFile())) {
            for (ZipEntry entry : (Iterable<ZipEntry>) archive.stream().map(ZipEntry.class::cast)::iterator) {
                // Those of macOS begin with a dot and describe the others.
                if (!entry.isDirectory() && !lastPart(entry.getName()).startsWith(".")) {
                    unpack(archive, entry);
                }
            }
        } catch (ZipException | EOFException | IllegalArgumentException e) {
            throw Problem.field("body", "is no ZIP archive that can be read");
        }
        if (files.isEmpty()) {
            throw Problem.field("body", "is a ZIP archive without a file");
        }
    }

    private static String lastPart(String name) {
        return name.substring(name.lastIndexOf('/') + 1);
    }

    private void unpack(ZipFile archive, ZipEntry entry) throws IOException {
        String name = entry.getName();
        if (files.size() == FILES_MAX) {
            throw Problem.field("body", "has more than " + FILES_MAX + " files");
        }
        if (name.length() > NAME_LENGTH_MAX || name.codePoints().anyMatch(Character::isISOControl)) {
            throw Problem.field("body", "has a file whose name is too long, or more than a line");
        }
        var file = new NamedFile(name, folder.resolve(files.size() + ".csv"));
        files.add(file);
        try (InputStream in = archive.getInputStream(entry);
                OutputStream out = Files.newOutputStream(file.path())) {
            byte[] buffer = new byte[BUFFER];
            for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
                room -= read;
                if (room < 0) {
                    throw Problem.of(Problem.TOO_LARGE, "the files of the archive are too large; send fewer at once");
                }
                out.write(buffer, 0, read);
            }
        }
    }

    List<NamedFile> files() {
        return files;
    }

    @Override
    public void close() {
        try {
            Files.deleteIfExists(body);
            for (NamedFile file : files) {
                Files.deleteIfExists(file.path());
            }
            Files.deleteIfExists(folder);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
