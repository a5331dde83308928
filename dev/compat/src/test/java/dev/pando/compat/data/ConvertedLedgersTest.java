package dev.pando.compat.data;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.donations.BackupFile;
import dev.pando.donations.DonationQuery;
import dev.pando.donations.Entry;
import dev.pando.donations.Ledger;
import dev.pando.donations.LedgerConfig;
import dev.pando.donations.LedgerServer;
import dev.pando.postgres.PostgresServer;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Backup and restore convert the ledgers of releases 0.1 and 0.2 to SQLite.
@Tag("slow")
final class ConvertedLedgersTest {

    @TempDir
    private Path folder;

    @Test
    void theFolderOfRelease01ConvertsWhole() throws Exception {
        try (LedgerServer h2 = LedgerServer.at(StoredData.copy("f25e999/ledger", folder.resolve("h2")));
                LedgerServer sqlite = restored(backUp(h2.config()));
                Ledger before = Ledger.open(h2.config());
                Ledger after = Ledger.open(sqlite.config())) {
            List<Entry> entries = before.entries(DonationQuery.all()).toList();
            assertThat(after.entries(DonationQuery.all())).hasSize(300).containsExactlyInAnyOrderElementsOf(entries);
            assertThat(after.totals()).isEqualTo(before.totals());
        }
    }

    @Test
    void theFolderOfRelease02ConvertsWhole() throws Exception {
        try (LedgerServer h2 = LedgerServer.at(StoredData.copy("00ae678/ledger", folder.resolve("h2")));
                LedgerServer sqlite = restored(backUp(h2.config()))) {
            Ledger02DataTest.check(sqlite.config());
        }
    }

    @Test
    void thePostgresLedgerOfRelease02ConvertsWholeWithoutAMigration() throws Exception {
        String url = StoredData.restore("00ae678/ledger.postgresql.sql");
        try (LedgerServer sqlite = restored(backUp(LedgerConfig.of(url, PostgresServer.USER, "")))) {
            Ledger02DataTest.check(sqlite.config());
        }
    }

    /// `Ledger.backup` of release 0.2 has written the file.
    @Test
    void theZipFileOfRelease02IsRestoredWhole() {
        try (LedgerServer sqlite = restored(Path.of("src", "test", "resources", "00ae678", "backup.zip"))) {
            Ledger02DataTest.check(sqlite.config());
        }
    }

    private Path backUp(LedgerConfig ledger) {
        Path file = folder.resolve("ledger.backup");
        BackupFile.write(ledger, file);
        return file;
    }

    private LedgerServer restored(Path file) {
        LedgerServer server = LedgerServer.at(folder.resolve("sqlite"));
        try (BackupFile backup = BackupFile.open(file)) {
            backup.restore(server.config());
        }
        assertThat(server.config().sqliteFile()).isPresent();
        return server;
    }
}
