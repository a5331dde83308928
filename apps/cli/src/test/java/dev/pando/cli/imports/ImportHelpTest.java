package dev.pando.cli.imports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.pando.cli.UsageException;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class ImportHelpTest {

    @Test
    void importHasNoDefaultLedgerAndItsHelpSaysSo() {
        var command = new ImportCommand();

        assertThat(new CommandLine(command).getUsageMessage()).containsIgnoringWhitespaces("Default: none for import");
        assertThatExceptionOfType(UsageException.class)
                .isThrownBy(command::call)
                .withMessageContaining("pass --ledger");
    }
}
