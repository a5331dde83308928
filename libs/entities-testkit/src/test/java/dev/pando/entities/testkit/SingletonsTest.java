package dev.pando.entities.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.Pando;
import dev.pando.core.Call;
import dev.pando.core.GenServer;
import dev.pando.core.Self;
import dev.pando.core.Step;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/// The singletons of a builder run in both test kits.
final class SingletonsTest {

    record Poller() implements GenServer<Poller.Where, String> {
        record Where() implements Call<String> {}

        @Override
        public String init() {
            return Self.node().name().name();
        }

        @Override
        public Step<String> handle(Where where, String node) {
            return Step.reply(where, node, node);
        }
    }

    @Test
    void aSingletonRunsInMemory() {
        try (Pando pando = InMemoryPando.start(Pando.builder().singleton("poller", new Poller()))) {
            assertThat(where(pando)).isEqualTo("test");
        }
    }

    @Test
    void aSimulatedSingletonRunsOnceAndFailsOver() {
        try (var cluster = SimulatedEntities.start(1, 3, builder -> builder.singleton("poller", new Poller()))) {
            String first = cluster.callOn("n1", SingletonsTest::where);
            String other = first.equals("n2") ? "n3" : "n2";
            assertThat(cluster.callOn(other, SingletonsTest::where)).isEqualTo(first);

            cluster.nodes().crash(first);
            cluster.runFor(Duration.ofSeconds(20));

            assertThat(cluster.callOn(other, SingletonsTest::where)).isNotEqualTo(first);
        }
    }

    private static String where(Pando pando) {
        return pando.singleton("poller").call(new Poller.Where(), Duration.ofSeconds(30));
    }
}
