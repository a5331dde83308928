package dev.pando.donations.internal;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Path;
import org.h2.store.fs.FileBaseDefault;
import org.h2.store.fs.FilePath;
import org.h2.store.fs.FilePathWrapper;

/// A pluggable file system of H2 that forces each write to the disk. With `WRITE_DELAY=0` a commit then returns after
/// its `fsync`, also for clients that lack the right to run `CHECKPOINT SYNC`.
public final class FsyncFilePath extends FilePathWrapper {

    private static final String SCHEME = "fsync";

    static {
        FilePath.register(new FsyncFilePath());
    }

    /// H2 calls this for each path.
    public FsyncFilePath() {}

    /// The name under which H2 finds a path on this file system.
    public static String nameOf(Path path) {
        return SCHEME + ":" + path;
    }

    @Override
    public String getScheme() {
        return SCHEME;
    }

    @Override
    public FileChannel open(String mode) throws IOException {
        return new ForcedChannel(getBase().open(mode));
    }

    private static final class ForcedChannel extends FileBaseDefault {

        private final FileChannel file;

        ForcedChannel(FileChannel file) {
            this.file = file;
        }

        @Override
        @SuppressWarnings("UnsynchronizedOverridesSynchronized") // uses no shared position
        public int write(ByteBuffer source, long position) throws IOException {
            int written = file.write(source, position);
            file.force(false);
            return written;
        }

        @Override
        @SuppressWarnings("UnsynchronizedOverridesSynchronized") // uses no shared position
        public int read(ByteBuffer target, long position) throws IOException {
            return file.read(target, position);
        }

        @Override
        public long size() throws IOException {
            return file.size();
        }

        @Override
        public void force(boolean metadata) throws IOException {
            file.force(metadata);
        }

        @Override
        public FileLock tryLock(long position, long size, boolean shared) throws IOException {
            return file.tryLock(position, size, shared);
        }

        @Override
        protected void implTruncate(long size) throws IOException {
            file.truncate(size);
        }

        @Override
        protected void implCloseChannel() throws IOException {
            file.close();
        }
    }
}
