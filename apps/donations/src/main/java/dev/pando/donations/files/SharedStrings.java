package dev.pando.donations.files;

import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import javax.xml.stream.XMLStreamException;
import org.jspecify.annotations.Nullable;

/// The texts of a workbook, which cells refer to by number. A million donors have a million of them, so they are
/// kept on disk: one file has the texts, the other where each begins.
final class SharedStrings implements AutoCloseable {

    private static final int CACHE_SIZE = 4_096;
    private static final int CACHED_LENGTH_MAX = 200;

    private record Cached(int index, String text) {}

    private final RandomAccessFile texts;
    private final RandomAccessFile offsets;
    private final long count;
    private final @Nullable Cached[] cache = new Cached[CACHE_SIZE];

    /// @param part closed by the caller
    SharedStrings(Optional<XmlPart> part, Path textFile, Path offsetFile, Allowance allowance)
            throws IOException, XMLStreamException {
        long written = 0;
        try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(textFile));
                var index = new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(offsetFile)))) {
            long offset = 0;
            index.writeLong(offset);
            while (part.isPresent() && part.get().next()) {
                if (part.get().is("si")) {
                    byte[] bytes = part.get().richText().getBytes(StandardCharsets.UTF_8);
                    allowance.spend(Long.BYTES);
                    out.write(bytes);
                    offset += bytes.length;
                    index.writeLong(offset);
                    written++;
                }
            }
        }
        count = written;
        texts = new RandomAccessFile(textFile.toFile(), "r");
        offsets = new RandomAccessFile(offsetFile.toFile(), "r");
    }

    String get(int index) throws IOException, XMLStreamException {
        if (index < 0 || index >= count) {
            throw new XMLStreamException("a cell refers to a text that does not exist");
        }
        Cached cached = cache[index % CACHE_SIZE];
        if (cached != null && cached.index() == index) {
            return cached.text();
        }
        var bounds = ByteBuffer.allocate(2 * Long.BYTES);
        offsets.seek((long) index * Long.BYTES);
        offsets.readFully(bounds.array());
        var bytes = new byte[(int) (bounds.getLong(Long.BYTES) - bounds.getLong(0))];
        texts.seek(bounds.getLong(0));
        texts.readFully(bytes);
        String text = new String(bytes, StandardCharsets.UTF_8);
        if (bytes.length <= CACHED_LENGTH_MAX) {
            cache[index % CACHE_SIZE] = new Cached(index, text);
        }
        return text;
    }

    @Override
    public void close() throws IOException {
        try (texts) {
            offsets.close();
        }
    }
}
