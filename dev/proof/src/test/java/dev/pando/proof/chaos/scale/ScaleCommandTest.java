package dev.pando.proof.chaos.scale;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.proof.chaos.testbed.Invocation;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class ScaleCommandTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--nodes 3",
                "--nodes 251",
                "--entries 0",
                "--entries 100001",
                "--idle-seconds 0",
                "--within-seconds 0",
                "--failure-seconds 4",
                "--failure-seconds 61"
            })
    void whatCannotBeUsedIsNamed(String arguments) {
        Invocation outcome = Invocation.of(("chaos scale " + arguments).split(" ", -1));

        assertThat(outcome.exit()).isEqualTo(2);
        assertThat(outcome.err()).startsWith("pando: " + arguments.split(" ", -1)[0]);
    }

    @ParameterizedTest
    @CsvSource({"6, 2, 5", "28, 2, 5", "29, 2, 10", "50, 2, 20", "100, 2, 60", "100, 32, 5", "250, 1, 60"})
    void nodesThatCrowdAProcessorGetALongerFailureTimeout(int nodes, int processors, int seconds) {
        assertThat(ScaleCommand.failureSeconds(nodes, processors)).isEqualTo(seconds);
    }
}
