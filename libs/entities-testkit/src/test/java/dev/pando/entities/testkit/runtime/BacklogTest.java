package dev.pando.entities.testkit.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.entities.testkit.SimulatedEntities;
import dev.pando.sql.internal.entities.Operation;
import dev.pando.sql.internal.entities.Result;
import dev.pando.testkit.Simulation;
import dev.pando.tools.Logs;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.event.Level;

@Tag("slow")
class BacklogTest extends RuntimeFixture {

    private int deferred;

    @Test
    void aCallDoesNotWaitForABacklogOfSlowMessages() {
        start();
        List<String> texts = numbers(40);
        texts.forEach(text -> world.slow.put(text, SECOND));
        append(
                ADA,
                "sends",
                texts.stream().map(text -> new Journal.Send(BOB, text)).toArray(Journal.Extra[]::new));
        await(() -> world.runs("0") == 1);

        assertThat(read(BOB)).hasSizeLessThan(4);

        drain();
        assertThat(read(BOB)).isEqualTo(texts);
    }

    @Test
    void aStuckHandlerIsLoggedOnceWithItsStack() {
        try (Logs logged = Logs.capture(Level.WARN, "dev.pando.entities.internal.turn.Watchdog")) {
            start();
            world.slow.put("stuck", HOUR);
            cluster.runOn("n1", pando -> pando.send(ADA, Journal.append("stuck")));
            cluster.runFor(MINUTE);

            assertThat(logged.events()).singleElement().satisfies(event -> {
                assertThat(event.message()).contains("Journal/ada", "Append");
                assertThat(event.thrown().orElseThrow()).hasStackTraceContaining("Journal.handle");
            });
        }
    }

    @Test
    void aLoadThatTheStoreDefersIsRepeated() {
        cluster = SimulatedEntities.start(
                Simulation.of(1),
                1,
                (batch, transaction) -> deferAllLoadsButOne(batch, transaction.apply(batch)),
                builder -> builder.resource(world),
                Journal.class,
                Room.class);

        var calls = journals(50).stream()
                .map(journal -> spawn("n1", pando -> pando.call(journal, Journal.append("a"))))
                .toList();

        assertThat(calls).allSatisfy(call -> assertThat(await(call)).isEqualTo(1));
        assertThat(deferred).as("not every transaction repeats all loads").isBetween(1, 100);
    }

    private List<Result> deferAllLoadsButOne(List<Operation> batch, List<Result> results) {
        List<Result> changed = new ArrayList<>(results);
        int loads = 0;
        for (int i = 0; i < batch.size(); i++) {
            if (batch.get(i) instanceof Operation.Load && loads++ > 0) {
                changed.set(i, new Result.Deferred());
                deferred++;
            }
        }
        return changed;
    }
}
