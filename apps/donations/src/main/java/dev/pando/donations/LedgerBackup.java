package dev.pando.donations;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jdbi.v3.core.Handle;

/// Backs up a ledger on H2 while others use it.
final class LedgerBackup {

    private LedgerBackup() {}

    static void write(Handle handle, LedgerConfig config, Path file) {
        if (!config.url().startsWith("jdbc:h2:")) {
            throw new LedgerException("ledger " + config.place() + " cannot be backed up by H2: use pg_dump");
        }
        Path target = file.toAbsolutePath().normalize();
        if (Files.exists(target)) {
            throw new LedgerException(
                    "ledger " + config.place() + " cannot be backed up: " + target + " exists already");
        }
        try {
            // Readable by its owner only, on every platform. H2 keeps that when it writes into the file.
            Path draft = Files.createTempFile(target.getParent(), "ledger", ".draft");
            try {
                handle.execute("backup to '" + draft.toString().replace("'", "''") + "'");
                Optional<Path> password = LedgerServer.passwordFile(config);
                if (password.isPresent()) {
                    addPassword(draft, password.get());
                }
                Files.move(draft, target);
            } finally {
                Files.deleteIfExists(draft);
            }
        } catch (IOException e) {
            throw new LedgerException("ledger " + config.place() + " cannot be backed up to " + file + ": " + e, e);
        }
    }

    /// Without it nobody could open the database again.
    private static void addPassword(Path backup, Path password) throws IOException {
        try (FileSystem zip = FileSystems.newFileSystem(backup)) {
            Files.copy(password, zip.getPath(password.getFileName().toString()));
        }
    }
}
