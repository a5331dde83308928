package dev.pando.entities.testkit.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.entities.testkit.SimulatedEntities;
import dev.pando.sql.internal.entities.Operation;
import dev.pando.sql.internal.entities.Result;
import dev.pando.testkit.Simulation;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class BacklogTest extends RuntimeFixture {

    private int deferred;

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
