package dev.pando.proof.judge.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// The judge demands only what the manual promises, and excuses only what the manual states.
final class CitationsTest {

    private static final Path DOCS = Path.of("..", "..", "docs");

    @ParameterizedTest
    @EnumSource
    void aRuleQuotesARowOfTheGuarantees(Rule rule) throws IOException {
        assertThat(Files.readAllLines(DOCS.resolve("reference/guarantees.md")))
                .withFailMessage("no row has '%s'", rule.guarantee())
                .anyMatch(line -> line.startsWith("|") && line.contains(rule.guarantee()));
    }

    @ParameterizedTest
    @EnumSource
    void anExcuseQuotesTheManual(Excuse excuse) throws IOException {
        assertThat(Files.readString(DOCS.resolve(excuse.page())))
                .withFailMessage("%s lacks '%s'", excuse.page(), excuse.sentence())
                .contains(excuse.sentence());
    }
}
