package dev.pando.proof.chaos.grants;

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

/// Real nodes in real network namespaces, which hold names that a majority grants.
@Tag("thorough")
@Timeout(240)
@ExtendWith(SomeCases.class)
final class GlobalScenarioIT {

    @BeforeAll
    static void canBeDoneHere() {
        Tools.need(Network.obstacle().map(why -> "chaos global " + why));
    }

    private static Invocation global(String more) {
        return Invocation.of(("chaos global --json --seed 1 --minutes 2 " + more).split(" ", -1));
    }

    @Test
    void aSingleCopyCouldHaveAnsweredSoWhenTheLeaderIsCutOffAndVotersAreKilled() throws IOException {
        Invocation outcome = global("--cycles 3 --only cut-leader,kill-leader,restart-voters");

        JsonNode report = outcome.json();
        assertThat(report.get("faults")).as(outcome.err()).isEmpty();
        assertThat(report.get("cycles")).hasSize(3).allSatisfy(cycle -> {
            boolean kill = cycle.get("fault").asText().equals("kill-leader");
            assertThat(cycle.at("/minority/asked").asInt() == 0).isEqualTo(kill);
        });
        assertThat(report.at("/operations/register/granted").asInt()).isGreaterThan(20);
        assertThat(report.at("/majority/answered").asInt()).isPositive();
        assertThat(report.at("/minority/answered").asInt()).isZero();
        assertThat(report.at("/next/count").asInt()).isOne();
        assertThat(report.at("/writes/refused").asInt()).isPositive();
        assertThat(outcome.exit()).isZero();
    }

    @ParameterizedTest
    @CsvSource({
        "forget-fence, cut-leader, accepted token",
        "forget-log, restart-voters, 'the voters have lost what they had granted|for the owner of'",
        "ignore-lease, split, not linearizable",
        "stale-read, split, 'read \\S+ on \\S+ was answered without a majority'"
    })
    void aFaultThatIsBuiltInIsFound(String plant, String kind, String found) throws IOException {
        Invocation outcome = global("--cycles 1 --only " + kind + " --plant " + plant);

        assertThat(outcome.exit()).isOne();
        assertThat(outcome.json().get("faults").toString()).containsPattern(found);
    }
}
