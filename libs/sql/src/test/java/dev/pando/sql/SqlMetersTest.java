package dev.pando.sql;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.core.Node;
import dev.pando.core.StateStore;
import dev.pando.core.TimerStore;
import dev.pando.tools.Poll;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
@Tag("slow")
class SqlMetersTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final MeterRegistry meters = new SimpleMeterRegistry();

    @Test
    void commitsAndOutagesOfAStoreAreCounted() throws Exception {
        try (Database database = Database.h2()) {
            Unsteady source = new Unsteady(database);
            SqlStateStore.migrate(source);
            try (SqlStateStore store = SqlStateStore.open(source);
                    Node node = Node.start("alpha")) {
                SqlMeters.of(node, "states", store).bindTo(meters);
                var change = new StateStore.Change(new byte[1], List.of(), List.of());

                assertThat(store.write("key", node.nextToken(), change, TIMEOUT))
                        .isTrue();
                assertThat(meters.get("pando.store.commits").functionTimer().count())
                        .isOne();
                assertThat(meters.get("pando.store.queued").gauge().value()).isZero();

                source.unavailable(true);
                Poll.until(() -> meters.get("pando.store.silence").gauge().value() > 0
                        && meters.get("pando.store.outages").functionCounter().count() == 1);
                assertThat(store.writer().outageCause()).isPresent();

                source.unavailable(false);
                Poll.until(() -> store.writer().outageCause().isEmpty());
                assertThat(meters.get("pando.store.outages").functionCounter().count())
                        .isOne();
            }
        }
    }

    @Test
    void lateAndDeadTimersAreCountedAlsoWhenNoNodeDeliversThem() throws Exception {
        try (Database database = Database.h2()) {
            Unsteady source = new Unsteady(database);
            SqlStateStore.migrate(source);
            try (SqlStateStore store = SqlStateStore.open(source);
                    Node node = Node.start("alpha")) {
                TimerStore timers = store.timers().orElseThrow();
                Instant past = Instant.parse("2020-01-01T00:00:00Z");
                for (String id : List.of("late", "later", "dead", "future")) {
                    Instant due = id.equals("future") ? Instant.parse("2999-01-01T00:00:00Z") : past;
                    timers.put("shop", new TimerStore.Timer(id, due, id, new byte[1], new byte[1], ""));
                }
                TimerStore.Timer dead = timers.claim(
                                "shop", 1, new TreeMap<>(Map.of("dead", 1)), past, past.plus(TIMEOUT))
                        .getFirst()
                        .timer();
                timers.settle(
                        "shop",
                        1,
                        List.of(new TimerStore.Settlement.Failed(dead, Optional.empty(), past, 10, "broken")));

                SqlMeters.of(node, DurableTimers.of(store, "shop")).bindTo(meters);

                Poll.until(() ->
                        !Double.isNaN(meters.get("pando.timers.late").gauge().value()));
                assertThat(meters.get("pando.timers.late").gauge().value()).isEqualTo(2);
                assertThat(meters.get("pando.timers.dead").gauge().value()).isOne();
            }
        }
    }
}
