package dev.pando.entities.testkit.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.core.Self;
import dev.pando.entities.internal.base.Times;
import dev.pando.entities.testkit.SimulatedEntities;
import dev.pando.testkit.Simulation;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
final class GracefulShutdownTest extends RuntimeFixture {

    /// An interrupt closes the JDBC connection, which the pool logs as a failure.
    @Test
    void aGracefulShutdownInterruptsNoTransaction() {
        AtomicInteger unfinished = new AtomicInteger();
        cluster = SimulatedEntities.start(
                Simulation.of(1),
                1,
                (batch, transaction) -> {
                    unfinished.incrementAndGet();
                    Self.sleep(Duration.ofMillis(200));
                    unfinished.decrementAndGet();
                    return transaction.apply(batch);
                },
                builder -> builder.resource(world),
                Journal.class);
        append(ADA, "a");

        cluster.nodes().shutDown("n1");

        assertThat(unfinished).hasValue(0);
    }

    @ParameterizedTest
    @ValueSource(ints = {450, 3_500})
    void pacedShardsWithSlowHandlersAllMoveBeforeTheDeadline(int handlerMillis) {
        start(builder -> builder.shards(256));
        List<Journal> local = journals(500).stream()
                .filter(journal -> owner(journal).equals("n1"))
                .toList();
        world.slow.put("slow", Duration.ofMillis(handlerMillis));
        int calls = 8_000 / handlerMillis;
        var clients = local.stream()
                .map(journal -> spawn(
                        "n2",
                        pando -> numbers(calls).stream()
                                .map(_ -> pando.call(journal, Journal.append("slow")))
                                .toList()))
                .toList();
        await(() -> world.runs("slow") >= local.size());

        assertThat(timeOf(() -> cluster.nodes().shutDown("n1")))
                .as("the shutdown, in which a node may drain two groups")
                .isLessThan(Times.TREE_SHUTDOWN.dividedBy(2));

        assertThat(clients).allMatch(client -> await(client).getLast() == calls);
        assertThat(world.runs("slow")).as("the runs, none of them killed").isEqualTo(calls * local.size());
    }
}
