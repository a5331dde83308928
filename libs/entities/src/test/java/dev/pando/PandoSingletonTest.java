package dev.pando;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pando.core.Call;
import dev.pando.core.ExitReason;
import dev.pando.core.GenServer;
import dev.pando.core.Step;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class PandoSingletonTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    record Counter(String id) implements Entity<Counter.Add, Long> {
        record Add(long n) implements Ask<Counter, Long> {}

        @Override
        public Long init() {
            return 0L;
        }

        @Override
        public Step<Long> handle(Add add, Long sum) {
            return Step.reply(add, sum + add.n(), sum + add.n());
        }
    }

    /// Not serializable itself. Counts its starts in an entity.
    record Poller(AtomicInteger stops) implements GenServer<Poller.Starts, Long> {
        record Starts() implements Call<Long> {}

        @Override
        public Long init() {
            return Pando.current().call(new Counter("starts"), new Counter.Add(1));
        }

        @Override
        public Step<Long> handle(Starts question, Long starts) {
            return Step.reply(question, starts, starts);
        }

        @Override
        public void terminate(ExitReason reason, Long starts) {
            var _ = Pando.current().call(new Counter("stops"), new Counter.Add(1));
            stops.incrementAndGet();
        }
    }

    @Test
    void aSingletonOfTheBuilderRunsOnceMovesOnCloseAndCanCallEntitiesToItsEnd(@TempDir Path folder) {
        var stops = new AtomicInteger();
        Pando.Builder builder = Pando.builder(Counter.class).shards(8).singleton("poller", new Poller(stops));
        Pando first = builder.start(folder);
        try {
            assertThat(first.singleton("poller").call(new Poller.Starts(), TIMEOUT))
                    .isEqualTo(1);
            try (Pando second = builder.start(folder)) {
                assertThat(second.singleton("poller").call(new Poller.Starts(), TIMEOUT))
                        .isEqualTo(1);

                first.close();

                assertThat(stops).hasValue(1);
                assertThat(second.singleton("poller").call(new Poller.Starts(), TIMEOUT))
                        .isEqualTo(2);
                assertThatThrownBy(() -> second.singleton("poler")).hasMessageContaining("only [poller]");
            }
        } finally {
            first.close();
        }
        assertThatThrownBy(() -> builder.singleton("poller", new Poller(stops))).hasMessageContaining("added twice");
    }
}
