package dev.pando.proof.chaos.children;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.pando.proof.chaos.testbed.Invocation;
import dev.pando.proof.chaos.testbed.Network;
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
import org.junit.jupiter.params.provider.ValueSource;

/// Real nodes in real network namespaces, which run the children of one supervisor.
@Timeout(240)
final class HordeScenarioIT {

    @BeforeAll
    static void canBeDoneHere() {
        Tools.need(Network.obstacle().map(why -> "chaos horde " + why));
    }

    private static Invocation horde(String more) {
        return Invocation.of(("chaos horde --json --seed 1 --children 200 --within-seconds 60 " + more).split(" ", -1));
    }

    @Tag("thorough")
    @Test
    void eachChildLivesOnceAfterACut() throws IOException {
        Invocation outcome = horde("--nodes 3 --cycles 1 --only cut-2-1");

        JsonNode cycles = outcome.json().get("cycles");
        assertThat(cycles).as(outcome.err()).hasSize(1);
        JsonNode cycle = cycles.get(0);
        assertThat(cycle.get("faults")).as(outcome.out()).isEmpty();
        assertThat(cycle.get("children").asInt()).isGreaterThan(150);
        assertThat(cycle.get("takenOver").isNumber()).isTrue();
        assertThat(cycle.get("converged").isNumber()).isTrue();
        assertThat(outcome.json().get("conflicts").asInt()).isPositive();
        assertThat(outcome.exit()).isZero();
    }

    @Tag("thorough")
    @ExtendWith(SomeCases.class)
    @ParameterizedTest
    @ValueSource(strings = {"kill", "cut-2-1-1", "lost-link", "leave", "replace", "busy"})
    void eachChildLivesOnceAndHasLostNothingAfter(String fault) throws IOException {
        Invocation outcome = horde("--nodes 4 --cycles 1 --only " + fault);

        assertThat(outcome.json().get("faults")).as(outcome.err()).isEmpty();
        assertThat(outcome.exit()).isZero();
    }

    @Tag("thorough")
    @ExtendWith(SomeCases.class)
    @ParameterizedTest
    @CsvSource({
        "keep-loser, cut-2-1, has 2 owners",
        "tell-twice, cut-2-1, was told 2 times that it has lost w-",
        "forget-orphans, kill, do not run all",
        "lie, cut-2-1, 'node2@localhost takes .* for the owner of w-[0-9]+; it is '",
        "outlive-end, cut-2-1, 'w-[0-9]+ lives as <node2.*>; it was terminated'",
        // What a process has counted itself, and what it had from a copy.
        "reset-state, cut-2-1, 'w-[0-9]+ has lost calls: (<node2\\S+>) answered [0-9]+, and the state at \\1 has 0'",
        "forget-copies, cut-2-1, 'w-[0-9]+ has lost calls: <node[13]\\S+ answered [0-9]+, and the state at <node2\\S+"
                + " has 0'"
    })
    void aFaultThatIsBuiltInIsFound(String plant, String kind, String found) throws IOException {
        Invocation outcome = horde("--nodes 3 --cycles 1 --only " + kind + " --plant " + plant);

        assertThat(outcome.exit()).isOne();
        assertThat(outcome.json().get("faults").toString()).containsPattern(found);
    }
}
