package dev.pando.proof.chaos.scale;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.pando.proof.chaos.testbed.Invocation;
import dev.pando.proof.chaos.testbed.Network;
import dev.pando.tools.Tools;
import java.io.IOException;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// A few real nodes in real network namespaces, and all that a large cluster goes through.
@Tag("thorough")
@Timeout(300)
final class ScaleScenarioIT {

    @BeforeAll
    static void canBeDoneHere() {
        Tools.need(Network.obstacle().map(why -> "chaos scale " + why));
    }

    private static Invocation scale(String more) {
        return Invocation.of(
                ("chaos scale --json --seed 1 --nodes 6 --entries 200 --idle-seconds 5" + more).split(" ", -1));
    }

    @Test
    void aFewNodesAreOneClusterAgainEachTime() throws IOException {
        Invocation outcome = scale("");

        assertThat(outcome.exit()).as(outcome.out()).isZero();
        assertThat(outcome.json().get("faults")).isEmpty();
        assertThat(outcome.json().get("steps")).hasSize(13);
        for (JsonNode idle : outcome.json().get("idle")) {
            assertThat(idle.get("bytes").asDouble()).isBetween(100.0, 10_000.0);
            assertThat(idle.get("processorPercent").asDouble()).isPositive();
            assertThat(idle.get("residentMegabytes").asDouble()).isGreaterThan(20);
        }
    }

    @Test
    void aFaultThatIsBuiltInIsFound() throws IOException {
        Invocation outcome = scale(" --within-seconds 30 --plant forget-grant");

        assertThat(outcome.exit()).isOne();
        assertThat(outcome.json().get("faults").toString()).contains("finds other names than there are");
    }
}
