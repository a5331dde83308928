package dev.pando.entities.testkit.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.Inspection;
import dev.pando.core.Self;
import dev.pando.entities.testkit.internal.Interceptor;
import dev.pando.entities.testkit.runtime.Journal.Charge;
import dev.pando.sql.internal.entities.Changes;
import dev.pando.sql.internal.entities.Item;
import dev.pando.sql.internal.entities.Operation;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The outcomes that go straight from a job to its entity.
@Tag("slow")
final class OfferedOutcomesTest extends RuntimeFixture {

    private static final String OUTCOME = "c by run 1";

    @BeforeEach
    void startJob() {
        start();
        world.slow.put("c", SECOND);
        append(ADA, "a", new Charge("c"));
    }

    private void assertEntries(String... entries) {
        drain();
        assertThat(read(ADA)).containsExactly(entries);
        assertThat(world.runs("c")).isOne();
    }

    @Test
    void oneTransactionHandlesTheOutcomeClaimsTheNextJobAndEndsAWait() {
        world.code.put(OUTCOME, () -> ADA.effects().start(new Charge("next")));
        world.slow.put("next", HOUR);
        var wait = cluster.callOn(
                "n1", pando -> pando.awaitAsync(ADA, new Journal.Read(), all -> all.contains(OUTCOME), HOUR));
        cluster.runFor(SECOND.dividedBy(2));
        operations.clear();

        await(() -> wait.isDone() && world.runs("next") == 1);

        assertThat(operations)
                .hasExactlyElementsOfTypes(Operation.Verify.class, Operation.Commit.class, Operation.Claim.class);
    }

    @Test
    void aSlowHandlerRunsOnceAndItsOutcomeIsStoredMeanwhile() {
        world.slow.put(OUTCOME, SECOND);
        await(() -> world.runs(OUTCOME) == 1);
        cluster.runFor(Duration.ofMillis(50));

        assertThat(cluster.tables().items()).extracting(Item::type).containsExactly(Item.Type.MESSAGE);
        assertThat(cluster.callOn("n1", pando -> pando.inspect(ADA)).items())
                .extracting(Inspection.Item::reason)
                .containsExactly("is being handled");
        assertEntries("a", OUTCOME);
        assertThat(world.runs(OUTCOME)).isOne();
    }

    @Test
    void aFailureOfTheHandlerCountsAsAnAttemptOfTheMessage() {
        world.failing.add(OUTCOME);
        await(() -> cluster.tables().items().getFirst().attempts() == 1);
        world.failing.clear();

        assertEntries("a", OUTCOME);
        assertThat(world.runs(OUTCOME)).isEqualTo(2);
    }

    @Test
    void aHandlerThatWritesRunsOnce() {
        world.code.put(OUTCOME, () -> ADA.effects().write("insert into payments values (1)"));

        assertEntries("a", OUTCOME);
        assertThat(cluster.writes()).hasSize(1);
        assertThat(world.runs(OUTCOME)).isOne();
    }

    @Test
    void aStoredMessageThatArrivesBeforeTheCommitComesFirst() {
        interceptor = (batch, transaction) -> {
            if (batch.getLast() instanceof Operation.Commit commit) {
                interceptor = Interceptor.NONE;
                var message = new Changes.Message(commit.key(), Self.node().encode(Journal.append("earlier")));
                var changes = new Changes(
                        Optional.empty(),
                        List.of(),
                        false,
                        List.of(),
                        List.of(),
                        List.of(message),
                        List.of(),
                        List.of());
                var _ = transaction.apply(List.of(new Operation.Commit(commit.key(), commit.token(), changes)));
            }
            return transaction.apply(batch);
        };

        assertEntries("a", "earlier", OUTCOME);
    }

    @Test
    void aLostAnswerToTheCommitDoesNotRepeatTheOutcome() {
        loseTheNextCommitsAnswer();
        cluster.runFor(SECOND.multipliedBy(3));

        assertEntries("a", OUTCOME);
    }
}
