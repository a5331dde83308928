package dev.pando.sql;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.core.BackOff;
import dev.pando.core.Call;
import dev.pando.core.Durability;
import dev.pando.core.DurableServer;
import dev.pando.core.Node;
import dev.pando.core.Pid;
import dev.pando.core.Protocols;
import dev.pando.core.Resources;
import dev.pando.core.Self;
import dev.pando.core.StateStore;
import dev.pando.core.Step;
import dev.pando.core.Strategy;
import dev.pando.core.Supervisor;
import dev.pando.postgres.PostgresServer;
import dev.pando.postgres.SharedPostgres;
import dev.pando.tools.Jdbc;
import dev.pando.tools.Tools;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.postgresql.ds.PGSimpleDataSource;
import org.postgresql.jdbc.PreferQueryMode;

/// States, timers and dead letters work with settings of the driver and the database that are not the default.
@Tag("slow")
class PostgresSettingsTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    record Ring(int times) implements Call<Integer> {}

    /// Sets a timer for itself until it has rung often enough.
    record Bell(CountDownLatch done) implements DurableServer<Ring, Integer> {
        @Override
        public Durability durability() {
            return Durability.of("bell").answersMax(1);
        }

        @Override
        public Integer init() {
            return 0;
        }

        @Override
        public Step<Integer> handle(Ring ring, Integer rung) throws SQLException {
            if (ring.times() == 0) {
                done.countDown();
            } else {
                DurableTimers.of(Self.resource(StateStore.class), "bells")
                        .sendAfter(Self.node(), "next", Duration.ZERO, "bell", new Ring(ring.times() - 1));
            }
            return Step.reply(ring, rung + 1, rung + 1);
        }
    }

    private final PGSimpleDataSource source = new PGSimpleDataSource();

    @BeforeEach
    void createDatabase() throws SQLException {
        Tools.need(PostgresServer.programs().isPresent(), PostgresServer.MISSING);
        source.setURL(SharedPostgres.newDatabase());
        source.setUser(PostgresServer.USER);
    }

    @Test
    void theSimpleQueryModeWorks() throws Exception {
        source.setPreferQueryMode(PreferQueryMode.SIMPLE);
        SqlStateStore.migrate(source);
        CountDownLatch done = new CountDownLatch(1);
        try (SqlStateStore states = SqlStateStore.open(source);
                Node node = Node.start("alpha", Protocols.of(Ring.class), Resources.of(states))) {
            Pid bell = node.start(new Bell(done));
            node.start(Supervisor.of(Strategy.ONE_FOR_ONE, DurableTimers.of(states, "bells", _ -> bell)));

            node.callOnce(node.newRef(), bell, new Ring(1), TIMEOUT);

            assertThat(done.await(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isTrue();
            assertThat(node.callOnce(node.newRef(), bell, new Ring(0), TIMEOUT)).isEqualTo(3);
        }
    }

    @Test
    void anErrorTextThatTheEncodingLacksDoesNotStopTheTimers() throws Exception {
        String latin = source.getDatabaseName() + "_latin";
        Jdbc.execute(
                source::getConnection, "create database " + latin + " encoding 'LATIN1' locale 'C' template template0");
        source.setDatabaseName(latin);
        SqlStateStore.migrate(source);
        CountDownLatch attempts = new CountDownLatch(2);
        DurableTimers timers = DurableTimers.of(source, "bells", _ -> {
                    attempts.countDown();
                    throw new IllegalStateException("5 € are missing");
                })
                .retries(1, new BackOff(Duration.ofMillis(1), Duration.ofMillis(1)));
        try (Node node = Node.start("alpha", Protocols.of(Ring.class))) {
            timers.sendAfter(node, "first", Duration.ZERO, "bell", new Ring(0));
            timers.sendAfter(node, "second", Duration.ZERO, "bell", new Ring(0));

            node.start(Supervisor.of(Strategy.ONE_FOR_ONE, timers));

            // The second timer waits until the first one is a dead letter.
            assertThat(attempts.await(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isTrue();
            assertThat(timers.deadLetters(node, 0, 10).getFirst().error()).contains("5 ? are missing");
        }
    }
}
