package dev.pando.proof.chaos.network;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.pando.proof.chaos.testbed.Invocation;
import dev.pando.proof.chaos.testbed.Network;
import dev.pando.proof.chaos.testbed.SystemCommand;
import dev.pando.tools.SomeCases;
import dev.pando.tools.Tools;
import java.io.IOException;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Real nodes in real network namespaces. What is looked at after each fault has to hold here as well; how long
/// things take on a machine that builds at the same time says nothing.
@Tag("thorough")
@Timeout(240)
@ExtendWith(SomeCases.class)
final class NetworkScenarioIT {

    @BeforeAll
    static void canBeDoneHere() {
        Tools.need(Network.obstacle().map(why -> "chaos network " + why));
    }

    @Test
    void theNodesAreOneClusterAgainAfterACutAndAKill() throws IOException {
        Invocation outcome =
                Invocation.of("chaos", "network", "--json", "--seed", "1", "--cycles", "2", "--only", "cut-2-1,kill");

        JsonNode cycles = outcome.json().get("cycles");
        assertThat(cycles).as(outcome.err()).hasSize(2);
        for (JsonNode cycle : cycles) {
            assertThat(cycle.get("faults")).as(outcome.out()).isEmpty();
            assertThat(cycle.get("remerge").isNumber()).isTrue();
            assertThat(cycle.get("pairs").asInt()).isGreaterThanOrEqualTo(6);
        }
        assertThat(SystemCommand.run("ip", "netns", "list"))
                .doesNotContain("pando-" + ProcessHandle.current().pid() + "-");
    }

    @ParameterizedTest
    @CsvSource({"drop-sessions, not one cluster again", "drop-signals, messages do not flow"})
    void aFaultThatIsBuiltInIsFound(String plant, String found) throws IOException {
        Invocation outcome = Invocation.of(
                ("chaos network --json --seed 1 --cycles 1 --only cut-2-1 --plant " + plant).split(" ", -1));

        assertThat(outcome.exit()).isOne();
        assertThat(outcome.json().get("faults").toString()).contains(found);
    }
}
