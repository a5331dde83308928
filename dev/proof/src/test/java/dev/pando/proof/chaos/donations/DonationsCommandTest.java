package dev.pando.proof.chaos.donations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.proof.chaos.testbed.InjectedBug;
import dev.pando.proof.chaos.testbed.Invocation;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class DonationsCommandTest {

    @ParameterizedTest
    @ValueSource(strings = {"--count 0", "--per-second 0", "--nodes 2", "--nodes 6"})
    void whatCannotBeUsedIsNamed(String arguments) {
        Invocation outcome = Invocation.of(("chaos donations " + arguments).split(" ", -1));

        assertThat(outcome.exit()).isEqualTo(2);
        assertThat(outcome.err()).startsWith("pando: " + arguments.split(" ", -1)[0]);
    }

    @Test
    void aFaultThatThereCannotBeIsRefused() {
        assertThat(Invocation.of("chaos", "donations", "--plant", "forget-log").err())
                .contains("'forget-log' is none of [answer-early, commit-late, forget-key]");
    }

    @Test
    void theSameFaultsHaveTheSameOptions() {
        DonationsCommand command = new DonationsCommand();
        assertThat(command.replay(7)).isEqualTo("./pando chaos donations --count 100000 --seed 7");

        command.count = 1_000;
        command.perSecond = 100;
        command.nodes = 4;
        command.quorum = true;
        command.only = List.of(DonationsFault.KILL, DonationsFault.CUT_LEDGER);
        command.plant = InjectedBug.FORGET_KEY;
        assertThat(command.replay(8))
                .isEqualTo("./pando chaos donations --count 1000 --per-second 100 --nodes 4 --quorum --seed 8"
                        + " --only kill,cut-ledger --plant forget-key");
    }
}
