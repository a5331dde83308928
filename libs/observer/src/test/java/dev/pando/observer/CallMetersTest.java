package dev.pando.observer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.pando.core.Call;
import dev.pando.core.ExitException;
import dev.pando.core.GenServer;
import dev.pando.core.Name;
import dev.pando.core.Node;
import dev.pando.core.Pid;
import dev.pando.core.Self;
import dev.pando.core.Step;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class CallMetersTest {

    private record Ask(boolean answered) implements Call<Boolean> {}

    private record Server() implements GenServer<Ask, Boolean> {
        @Override
        public Boolean init() {
            return true;
        }

        @Override
        public Step<Boolean> handle(Ask ask, Boolean state) {
            if (ask.answered()) {
                return Step.reply(ask, true, state);
            }
            var _ = Self.from(ask);
            return Step.noReply(state);
        }
    }

    @Test
    void callsAreCountedByServerTypeAndOutcome() {
        MeterRegistry meters = new SimpleMeterRegistry();
        try (Node node = Node.start("alpha")) {
            new CallMeters(node).bindTo(meters);
            Pid server = node.start(new Server());

            node.call(server, new Ask(true));
            node.call(server, new Ask(true));
            assertThatExceptionOfType(ExitException.class)
                    .isThrownBy(() -> node.call(server, new Ask(false), Duration.ofMillis(1)));
            assertThatExceptionOfType(ExitException.class).isThrownBy(() -> node.call(new Name("none"), new Ask(true)));
        }

        assertThat(Stream.of("ok", "timeout", "error")
                        .map(outcome -> meters.get("pando.calls")
                                .tags("server", CallMetersTest.class.getName(), "outcome", outcome)
                                .timer()
                                .count()))
                .containsExactly(2L, 1L, 1L);
    }
}
