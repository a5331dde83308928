package dev.pando.global.spi;

import java.io.Closeable;
import java.io.IOException;

/// Where one voter keeps its log: one file that grows at its end and is replaced as a whole now and then. A
/// folder in production, memory with a power switch in simulations.
///
/// Used by one thread at a time.
public interface Disk extends Closeable {

    /// All there is, from the beginning; empty at first. What was appended and not [#force]d may be missing after
    /// a crash, or be there in part, and zeros may follow: then all is to be [#replace]d before anything is
    /// appended.
    byte[] read() throws IOException;

    /// Puts bytes behind all others.
    void append(byte[] bytes) throws IOException;

    /// Returns when all that was appended outlives a loss of power.
    void force() throws IOException;

    /// Puts other content in the place of all there is, at once: after a crash there is the old one, or the new
    /// one. It outlives a loss of power when this returns.
    void replace(byte[] content) throws IOException;
}
