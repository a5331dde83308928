package dev.pando.donations;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.jdbi.v3.core.Handle;

/// Backs up an embedded ledger while others use it.
final class LedgerBackup {

    private LedgerBackup() {}

    static void write(Handle handle, LedgerConfig config, Path file) {
        if (!config.isSqlite() && !config.url().startsWith("jdbc:h2:")) {
            throw new LedgerException("ledger " + config.place() + " cannot be backed up as files: use pg_dump");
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
                if (config.isSqlite()) {
                    zipSqlite(handle, draft);
                } else {
                    zipH2(handle, config, draft);
                }
                Files.move(draft, target);
            } finally {
                Files.deleteIfExists(draft);
            }
        } catch (IOException e) {
            throw new LedgerException("ledger " + config.place() + " cannot be backed up to " + file + ": " + e, e);
        }
    }

    private static void zipSqlite(Handle handle, Path zip) throws IOException {
        Path copy = Files.createTempFile(zip.getParent(), "ledger", ".draft");
        try (var out = new ZipOutputStream(Files.newOutputStream(zip))) {
            handle.execute("vacuum into ?", copy.toString());
            out.putNextEntry(new ZipEntry(LedgerServer.SQLITE_FILE));
            Files.copy(copy, out);
        } finally {
            Files.deleteIfExists(copy);
        }
    }

    private static void zipH2(Handle handle, LedgerConfig config, Path zip) throws IOException {
        handle.execute("backup to '" + zip.toString().replace("'", "''") + "'");
        Optional<Path> password = H2LedgerServer.passwordFile(config);
        if (password.isPresent()) {
            addPassword(zip, password.get());
        }
    }

    /// Without it nobody could open the database again.
    private static void addPassword(Path backup, Path password) throws IOException {
        try (FileSystem zip = FileSystems.newFileSystem(backup)) {
            Files.copy(password, zip.getPath(password.getFileName().toString()));
        }
    }
}
