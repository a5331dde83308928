package dev.pando.global.spi;

import java.io.Closeable;
import java.io.IOException;

/// The storage of one voter's log: an append-only file that is occasionally replaced as a whole. Production uses a
/// folder, and simulations use memory with simulated power failures.
///
/// Used by one thread at a time.
public interface Disk extends Closeable {

    /// Reads the whole content, which is empty at first. After a crash, data that was appended and not [#force]d
    /// may be missing or partial, and zeros may follow. The caller must then [#replace] the content before it
    /// appends.
    byte[] read() throws IOException;

    /// Appends bytes.
    void append(byte[] bytes) throws IOException;

    /// Returns when all appended data is durable.
    void force() throws IOException;

    /// Replaces the content atomically: after a crash there is either the old or the new content. It is durable
    /// when this returns.
    void replace(byte[] content) throws IOException;
}
