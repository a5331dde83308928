package dev.pando.proof.chaos.children;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.proof.chaos.testbed.Fault;
import dev.pando.proof.chaos.testbed.InjectedBug;
import dev.pando.proof.chaos.testbed.Invocation;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class HordeCommandTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--cycles 0",
                "--stop-seconds 7",
                "--children 99",
                "--children 10001",
                "--nodes 2",
                "--nodes 6",
                "--within-seconds 0"
            })
    void whatCannotBeUsedIsNamed(String arguments) {
        Invocation outcome = Invocation.of(("chaos horde " + arguments).split(" ", -1));

        assertThat(outcome.exit()).isEqualTo(2);
        assertThat(outcome.err()).startsWith("pando: " + arguments.split(" ", -1)[0]);
    }

    @Test
    void aFaultThatThereCannotBeIsRefused() {
        assertThat(Invocation.of("chaos", "horde", "--only", "cut-twice").err())
                .startsWith("pando: --only: cut-twice needs 5 nodes; there are 4 at most");
        assertThat(Invocation.of("chaos", "horde", "--plant", "skip-update").err())
                .contains("'skip-update' is none of [keep-loser, forget-orphans, tell-twice, lie, reset-state,"
                        + " outlive-end, forget-copies]");
    }

    @Test
    void theSamePlanHasTheSameOptions() {
        HordeCommand command = new HordeCommand();
        assertThat(command.replay(7)).isEqualTo("./pando chaos horde --cycles 8 --seed 7");

        command.options.cycles = 3;
        command.options.only = List.of(Fault.CUT_3_1);
        command.children = 100;
        command.nodes = 5;
        command.withinSeconds = 30;
        command.plant = InjectedBug.LIE;
        assertThat(command.replay(8))
                .isEqualTo("./pando chaos horde --cycles 3 --children 100 --nodes 5 --within-seconds 30 --seed 8"
                        + " --only cut-3-1 --plant lie");
    }
}
