package dev.pando.proof.chaos.durable;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.pando.postgres.PgBouncer;
import dev.pando.postgres.PostgresServer;
import dev.pando.proof.chaos.testbed.Invocation;
import dev.pando.tools.Tools;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Real nodes and a real PostgreSQL, which are killed, stopped and replaced by a standby.
@Tag("thorough")
@Timeout(300)
final class DurableScenarioIT {

    @BeforeAll
    static void canBeDoneHere() {
        Tools.need(PostgresServer.programs().isPresent(), PostgresServer.MISSING);
        Tools.need(PgBouncer.program().isPresent(), PgBouncer.MISSING);
    }

    private static Invocation durable(String more) {
        return Invocation.of(
                ("chaos durable --json --seed 1 --servers 10 --clients 5 --seconds 20 " + more).split(" ", -1));
    }

    @Test
    void everyServerAnswersAndNoAnsweredChangeIsLostOrMadeTwice() throws IOException {
        Invocation outcome = durable("--postgres " + PostgresServer.programs().orElseThrow());

        JsonNode report = outcome.json();
        assertThat(report.get("faults")).as(outcome.err()).isEmpty();
        assertThat(report.get("answers").asLong()).isPositive();
        assertThat(List.of("killsOfNodes", "killsOfDatabase", "stopsInTransaction", "promotions", "killsOfPgBouncer"))
                .allMatch(fault -> report.get(fault).asInt() > 0);
        assertThat(outcome.exit()).isZero();
    }

    @Test
    void aChangeThatIsStoredAfterItsAnswerIsFound() throws IOException {
        Invocation outcome = durable("--plant commit-late --faults kill-node,kill-database");

        assertThat(outcome.exit()).isOne();
        assertThat(outcome.json().get("faults").toString()).containsPattern("lost|twice|stored");
    }
}
