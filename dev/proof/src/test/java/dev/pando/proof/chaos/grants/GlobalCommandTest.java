package dev.pando.proof.chaos.grants;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.proof.chaos.testbed.InjectedBug;
import dev.pando.proof.chaos.testbed.Invocation;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class GlobalCommandTest {

    @ParameterizedTest
    @ValueSource(strings = {"--minutes 0", "--cycles 0"})
    void whatCannotBeUsedIsNamed(String arguments) {
        Invocation outcome = Invocation.of(("chaos global " + arguments).split(" ", -1));

        assertThat(outcome.exit()).isEqualTo(2);
        assertThat(outcome.err()).startsWith("pando: " + arguments.split(" ", -1)[0]);
    }

    @Test
    void aFaultThatThereCannotBeIsRefused() {
        assertThat(Invocation.of("chaos", "global", "--plant", "tell-twice").err())
                .contains("'tell-twice' is none of [forget-log, ignore-lease, stale-read, forget-fence]");
    }

    @Test
    void theSameFaultsHaveTheSameOptions() {
        GlobalCommand command = new GlobalCommand();
        assertThat(command.replay(7)).isEqualTo("./pando chaos global --minutes 5 --seed 7");

        command.minutes = 1;
        command.cycles = 2;
        command.only = List.of(GrantsFault.SPLIT, GrantsFault.RING);
        command.plant = InjectedBug.FORGET_FENCE;
        assertThat(command.replay(8))
                .isEqualTo("./pando chaos global --minutes 1 --seed 8 --cycles 2 --only split,ring"
                        + " --plant forget-fence");
    }
}
