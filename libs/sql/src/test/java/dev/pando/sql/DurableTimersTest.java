package dev.pando.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.pando.core.Durability;
import dev.pando.core.Name;
import dev.pando.core.Node;
import dev.pando.core.Protocols;
import dev.pando.core.Resources;
import dev.pando.core.Strategy;
import dev.pando.core.Supervisor;
import dev.pando.tools.Jdbc;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/// The same on SQLite, PostgreSQL and H2.
@Tag("slow")
class DurableTimersTest {

    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final Duration MINUTE = Duration.ofMinutes(1);

    @Nested
    @ParameterizedClass
    @EnumSource
    class OnEachDatabase {

        private final List<AutoCloseable> opened = new ArrayList<>();
        private Database database;
        private Unsteady source;

        @Parameter
        private Database.Kind kind;

        @BeforeEach
        void start() throws SQLException {
            database = kind.open();
            source = new Unsteady(database);
            SqlStateStore.migrate(source);
        }

        @AfterEach
        void end() throws Exception {
            if (database == null) {
                return; // skipped without PostgreSQL
            }
            for (AutoCloseable each : opened) {
                each.close();
            }
            database.close();
        }

        private Node startNode(String name) {
            SqlStateStore states = SqlStateStore.open(source);
            opened.addFirst(states);
            Node node = Node.start(name, Protocols.of(Vault.class), Resources.of(states));
            opened.addFirst(node);
            return node;
        }

        private DurableTimers timers(Node node) {
            return DurableTimers.of(
                    source,
                    key -> node.whereis(new Name(key))
                            .orElseGet(() -> node.start(new Vault(Durability.of(key)), new Name(key))));
        }

        @Test
        void eachRequestIsHandledOnceThoughItsNodeIsGoneAndItsServerDoesNotRun() throws Exception {
            Node former = startNode("former");
            for (int i = 0; i < 50; i++) {
                timers(former).sendAfter(former, "timer " + i, Duration.ZERO, "vault/" + i, new Vault.Add(1));
            }
            timers(former).sendAfter(former, "later", MINUTE, "vault/0", new Vault.Add(100));
            former.close();

            for (String name : List.of("alpha", "beta")) {
                Node node = startNode(name);
                node.start(Supervisor.of(Strategy.ONE_FOR_ONE, timers(node)));
            }

            awaitTimers(1);
            Node reader = startNode("reader");
            for (int i = 0; i < 50; i++) {
                assertThat(reader.call(reader.start(new Vault(Durability.of("vault/" + i))), new Vault.Count()))
                        .isEqualTo(1);
            }
        }

        private void awaitTimers(int left) throws SQLException {
            long deadline = System.nanoTime() + LIMIT.toNanos();
            while (count() > left) {
                assertThat(System.nanoTime()).as("timers are left").isLessThan(deadline);
            }
        }

        private int count() throws SQLException {
            return (int) Jdbc.number(database::connect, "select count(*) from durable_timer");
        }
    }

    @Test
    void aScheduleFollowsTheTimeOfItsZone() {
        CronSchedule nightly = CronSchedule.of("30 4 * * MON-FRI", ZoneId.of("Europe/Berlin"));

        // A Friday in winter; the clocks change on the Sunday after it.
        assertThat(nightly.nextAfter(Instant.parse("2026-03-27T00:00:00Z"))).isEqualTo("2026-03-27T03:30:00Z");
        assertThat(nightly.nextAfter(Instant.parse("2026-03-27T03:30:00Z"))).isEqualTo("2026-03-30T02:30:00Z");
        assertThatIllegalArgumentException().isThrownBy(() -> CronSchedule.of("61 * * * *", ZoneId.of("UTC")));
    }
}
