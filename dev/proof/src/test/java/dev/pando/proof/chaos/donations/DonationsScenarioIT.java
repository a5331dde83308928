package dev.pando.proof.chaos.donations;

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

/// A real service and its database in real network namespaces.
@Tag("thorough")
@Timeout(240)
@ExtendWith(SomeCases.class)
final class DonationsScenarioIT {

    @BeforeAll
    static void canBeDoneHere() {
        Tools.need(Network.obstacle().map(why -> "chaos donations " + why));
    }

    private static Invocation donations(String more) {
        return Invocation.of(("chaos donations --json --seed 1 --count 1000 " + more).split(" ", -1));
    }

    @Test
    void eachDonationIsRecordedOnceWhileANodeAndTheDatabaseAreKilled() throws IOException {
        // The run ends with the last donation, and a busy machine takes 20 of these 50 seconds for the first fault.
        Invocation outcome = donations("--per-second 20 --only kill,kill-ledger");

        JsonNode report = outcome.json();
        assertThat(report.get("faults")).as(outcome.err()).isEmpty();
        assertThat(report.get("cycles")).hasSizeGreaterThanOrEqualTo(2);
        assertThat(report.get("recorded").asInt()).isBetween(950, 999);
        assertThat(report.at("/requests/unanswered").asInt()).isPositive();
        assertThat(outcome.exit()).isZero();
    }

    @ParameterizedTest
    @CsvSource({"answer-early, kill, lost", "commit-late, kill-ledger, lost", "forget-key, kill, doubled"})
    void aFaultThatIsBuiltInIsFound(String plant, String kind, String found) throws IOException {
        Invocation outcome = donations("--per-second 50 --only " + kind + " --plant " + plant);

        assertThat(outcome.exit()).as(outcome.err()).isOne();
        assertThat(outcome.json().at("/wrong/" + found).asInt()).isPositive();
    }
}
