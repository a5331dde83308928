package dev.pando.donations.internal.backup;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Objects;

/// A file that appears whole or not at all, is readable by its owner only, and never replaces another one.
public final class NewFile implements Closeable {

    private final Path target;
    private final Path folder;
    private final Path draft;

    /// @throws FileAlreadyExistsException if the file exists
    public NewFile(Path file) throws IOException {
        target = file.toAbsolutePath();
        if (Files.exists(target, LinkOption.NOFOLLOW_LINKS)) {
            throw new FileAlreadyExistsException(file.toString());
        }
        folder = Objects.requireNonNull(target.getParent());
        // A temporary file is for its owner only.
        draft = Files.createTempFile(folder, ".backup", ".draft");
        draft.toFile().deleteOnExit();
    }

    /// Where to write the content.
    public Path draft() {
        return draft;
    }

    /// Forces the content to the disk, and gives it its name.
    ///
    /// @throws FileAlreadyExistsException if another process has created the file meanwhile
    public void publish() throws IOException {
        try (FileChannel content = FileChannel.open(draft, StandardOpenOption.WRITE)) {
            content.force(true);
        }
        try {
            // Unlike a rename, a link fails atomically if the name is taken.
            Files.createLink(target, draft);
        } catch (FileAlreadyExistsException e) {
            throw e;
        } catch (FileSystemException | UnsupportedOperationException e) {
            // The file system has no hard links.
            Files.move(draft, target);
        }
        // Windows cannot open a folder.
        if (folder.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            try (FileChannel names = FileChannel.open(folder, StandardOpenOption.READ)) {
                names.force(true);
            }
        }
    }

    @Override
    public void close() throws IOException {
        Files.deleteIfExists(draft);
    }
}
