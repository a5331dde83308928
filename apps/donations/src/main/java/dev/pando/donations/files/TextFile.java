package dev.pando.donations.files;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/// A file of text, and how its characters are encoded: as its byte-order mark says, else as the user says, else in
/// UTF-8.
///
/// @param name what messages call it
/// @param isSheet whether it is the sheet of a workbook, converted to CSV
record TextFile(Path path, String name, Charset charset, boolean isSheet) {

    private static final int HEAD = 1_024;
    private static final int ZEROS_PART = 8;

    private record Signature(String bytes, Charset charset) {}

    /// In this order, since one begins with another.
    private static final List<Signature> MARKS = List.of(
            new Signature("fffe0000", Charset.forName("UTF-32LE")),
            new Signature("0000feff", Charset.forName("UTF-32BE")),
            new Signature("efbbbf", StandardCharsets.UTF_8),
            new Signature("fffe", StandardCharsets.UTF_16LE),
            new Signature("feff", StandardCharsets.UTF_16BE));

    /// @throws IllegalArgumentException if it cannot be read, or is no text
    static TextFile of(Path path, String name, Optional<Charset> charset) {
        byte[] head = head(path, name);
        String bytes = HexFormat.of().formatHex(head);
        Charset found = MARKS.stream()
                .filter(mark -> bytes.startsWith(mark.bytes()))
                .map(Signature::charset)
                .findFirst()
                .or(() -> charset)
                .orElseGet(() -> unmarked(head));
        OtherFormats.refuse(name, bytes, new String(head, found));
        return new TextFile(path, name, found, false);
    }

    /// The first bytes of a file.
    ///
    /// @throws IllegalArgumentException if it cannot be read
    static byte[] head(Path path, String name) {
        if (Files.isDirectory(path)) {
            throw new IllegalArgumentException(name + ": is a directory. Pass a CSV file");
        }
        try (InputStream in = Files.newInputStream(path)) {
            return in.readNBytes(HEAD);
        } catch (NoSuchFileException _) {
            throw new IllegalArgumentException(name + ": no such file. Pass the path of a CSV file");
        } catch (AccessDeniedException _) {
            throw new IllegalArgumentException(name + ": permission denied. Pass a CSV file that you may read");
        } catch (IOException e) {
            throw new UncheckedIOException(name + ": cannot be read: " + e.getMessage(), e);
        }
    }

    /// In UTF-16 every second byte of Latin letters, digits and delimiters is zero. A few zeros are those that
    /// programs leave in UTF-8, too.
    private static Charset unmarked(byte[] head) {
        int even = 0;
        int odd = 0;
        for (int i = 0; i < head.length; i++) {
            even += head[i] == 0 && i % 2 == 0 ? 1 : 0;
            odd += head[i] == 0 && i % 2 == 1 ? 1 : 0;
        }
        if (Math.max(even, odd) <= head.length / ZEROS_PART) {
            return StandardCharsets.UTF_8;
        }
        return odd > even ? StandardCharsets.UTF_16LE : StandardCharsets.UTF_16BE;
    }

    LineReader lines() {
        try {
            return new LineReader(name, Files.newInputStream(path), charset);
        } catch (IOException e) {
            throw new UncheckedIOException(name + ": cannot be read: " + e.getMessage(), e);
        }
    }
}
