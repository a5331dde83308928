package dev.pando.donations.files;

import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import javax.xml.stream.XMLStreamException;

/// The texts of a workbook, which cells refer to by number. A million donors have a million of them, so they are
/// kept on disk: one file has the texts, the other where each begins.
final class SharedStrings implements AutoCloseable {

    private static final ValueLayout.OfLong OFFSET = ValueLayout.JAVA_LONG.withOrder(ByteOrder.BIG_ENDIAN);

    private final Arena arena = Arena.ofConfined();
    private final MemorySegment texts;
    private final MemorySegment offsets;

    /// @param part closed by the caller
    SharedStrings(Optional<XmlPart> part, Path textFile, Path offsetFile, Allowance allowance)
            throws IOException, XMLStreamException {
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
                }
            }
        }
        texts = map(textFile);
        offsets = map(offsetFile);
    }

    private MemorySegment map(Path file) throws IOException {
        try (var channel = FileChannel.open(file)) {
            return channel.map(FileChannel.MapMode.READ_ONLY, 0, channel.size(), arena);
        }
    }

    String get(int index) throws XMLStreamException {
        if (index < 0 || index + 1L >= offsets.byteSize() / Long.BYTES) {
            throw new XMLStreamException("a cell refers to a text that does not exist");
        }
        long start = offsets.getAtIndex(OFFSET, index);
        MemorySegment text = texts.asSlice(start, offsets.getAtIndex(OFFSET, index + 1L) - start);
        return new String(text.toArray(ValueLayout.JAVA_BYTE), StandardCharsets.UTF_8);
    }

    @Override
    public void close() {
        arena.close();
    }
}
