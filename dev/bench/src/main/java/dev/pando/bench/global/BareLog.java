package dev.pando.bench.global;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/// A file that is forced to the disk after each append, and nothing else.
///
/// It has its full size from the beginning, as a voter's log has room for what comes next: forcing a file that has
/// grown takes longer.
final class BareLog implements Closeable {

    private static final int SIZE = 1 << 20;

    /// About what a voter writes for one name.
    private static final int RECORD = 256;

    private final FileChannel file;
    private long position;

    BareLog(Path folder) throws IOException {
        file = FileChannel.open(
                folder.resolve("bare.log"),
                StandardOpenOption.CREATE,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE);
        file.write(ByteBuffer.allocate(SIZE), 0);
        file.force(true);
    }

    void append() throws IOException {
        position = (position + RECORD) % SIZE;
        file.write(ByteBuffer.allocate(RECORD), position);
        file.force(false);
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
