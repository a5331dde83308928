package dev.pando.cli.imports;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `pando backup` and `pando restore`, between an import and its totals.
@Tag("slow")
class BackupCommandsTest {

    @TempDir
    Path folder;

    @Test
    void aRestoreAddsNoDonationAndChangesNothingWhenItIsRefused() throws IOException {
        Path gifts =
                Files.writeString(folder.resolve("gifts.csv"), "donor,amount,currency,region\nAda,1250.50,EUR,eu\n");
        Path ledger = folder.resolve("ledger");
        Path backup = folder.resolve("ledger.backup");
        Path restored = folder.resolve("restored");
        assertRefused(Outcome.of("backup", backup, "--ledger", ledger), "there is no ledger");
        Outcome.of("import", gifts, "--ledger", ledger);

        assertThat(Outcome.of("backup", backup, "--ledger", ledger).out())
                .contains("1 donation and 0 refunds backed up", "1,250.50");
        assertRefused(Outcome.of("backup", backup, "--ledger", ledger), "exists already");

        byte[] whole = Files.readAllBytes(backup);
        Path truncated = Files.write(folder.resolve("truncated"), Arrays.copyOf(whole, whole.length - 1));
        assertRefused(Outcome.of("restore", truncated, "--ledger", restored), "truncated");
        assertThat(Outcome.of("restore", backup, "--ledger", restored, "--dry-run")
                        .out())
                .contains("verified");
        assertThat(restored).doesNotExist();

        assertThat(Outcome.of("restore", backup, "--ledger", restored).out()).contains("restored to", "erasures");
        assertRefused(Outcome.of("restore", backup, "--ledger", restored), "not empty");
        assertThat(restored.resolve("ledger.db")).exists();
        assertThat(Outcome.of("totals", "--ledger", restored).out())
                .startsWith("1 donation")
                .isEqualTo(Outcome.of("totals", "--ledger", ledger).out());
    }

    @Test
    void aTruncatedLedgerIsNotBackedUpAsAnEmptyOne() throws IOException {
        Path file = Files.createFile(folder.resolve("ledger.db"));
        Path backup = folder.resolve("ledger.backup");

        assertRefused(Outcome.of("backup", backup, "--ledger", folder), "there is no ledger");
        assertRefused(Outcome.of("backup", backup, "--ledger", "jdbc:sqlite:" + file), "there is no ledger");
        assertThat(file).isEmptyFile();
    }

    @Test
    void theFileOfALedgerIsNotTakenForItsFolder() throws IOException {
        Path file = Files.createFile(folder.resolve("ledger.db"));

        assertRefused(Outcome.of("totals", "--ledger", file), "give the ledger's folder");
    }

    private static void assertRefused(Outcome outcome, String reason) {
        assertThat(outcome.exit()).isEqualTo(2);
        assertThat(outcome.err()).hasLineCount(1).contains(reason);
    }
}
