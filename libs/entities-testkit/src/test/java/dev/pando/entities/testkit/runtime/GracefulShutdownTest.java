package dev.pando.entities.testkit.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.core.Self;
import dev.pando.entities.testkit.SimulatedEntities;
import dev.pando.testkit.Simulation;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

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
}
