package dev.pando.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.cluster.discovery.Endpoint;
import dev.pando.cluster.discovery.NodeTable;
import dev.pando.cluster.discovery.TableDirectory;
import dev.pando.core.Node;
import dev.pando.core.Protocols;
import dev.pando.core.Resources;
import dev.pando.core.Self;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Which keys a node accepts, in virtual time.
final class SimulatedListedKeysTest {

    private final Simulation simulation = Simulation.of(1);
    private final Node node = simulation.start("n1", Protocols.none(), Resources.none());
    private final Table table = new Table();
    private final TableDirectory directory = new TableDirectory(node, table);

    private final class Table implements NodeTable {
        final List<Listed> rows = new ArrayList<>();
        Duration latency = Duration.ofMillis(10);
        boolean down;
        int reads;

        void list(String key, Duration age) {
            rows.add(new Listed(new Row("shop", new Endpoint("10.0.9.1", 1), key, Optional.of(key)), age));
        }

        @Override
        public List<Listed> renew(Row own) {
            return List.copyOf(rows);
        }

        @Override
        public List<Listed> read(String cluster) throws IOException {
            reads++;
            List<Listed> snapshot = List.copyOf(rows);
            long end = node.host().clock().nanos() + latency.toNanos();
            while (node.host().clock().nanos() - end < 0) {
                node.host().scheduler().parkUntil(end);
            }
            if (down) {
                throw new IOException("the database is unavailable");
            }
            return snapshot;
        }

        @Override
        public void delete(Row own) {}
    }

    @BeforeEach
    void register() {
        table.list("known", Duration.ZERO);
        directory.identify("shop", Optional.of("own"));
        var _ = simulation.call(node, () -> directory.register(new InetSocketAddress("10.0.0.1", 7800)));
    }

    @AfterEach
    void close() {
        // A read runs to its end even if nobody waits for it.
        simulation.runFor(Duration.ofMinutes(1));
        simulation.close();
    }

    private boolean accepts(String key) {
        return simulation.call(node, () -> directory.isListed(key));
    }

    @Test
    void aKeyThatWasListedDuringAnEarlierReadIsAccepted() {
        node.spawn(() -> assertThat(directory.isListed("unlisted")).isFalse());
        assertThat(simulation.until(() -> table.reads == 1, Duration.ofSeconds(1)))
                .isTrue();

        table.list("new", Duration.ZERO);

        assertThat(accepts("new")).isTrue();
    }

    @Test
    void theKeyOfAStaleRowIsAcceptedUntilTheRowExpires() {
        table.list("stale", Duration.ofSeconds(59));
        table.list("expired", Duration.ofSeconds(61));

        assertThat(accepts("stale")).isTrue();
        assertThat(accepts("expired")).isFalse();
    }

    @Test
    void duringAnOutageOnlyTheKeysThatWereReadBeforeAreAccepted() {
        table.list("new", Duration.ZERO);
        table.down = true;

        assertThat(accepts("new")).isFalse();
        assertThat(accepts("known")).isTrue();
    }

    @Test
    void aDatabaseThatHangsDoesNotOutlastTheHandshake() {
        table.latency = Duration.ofSeconds(30);
        long start = simulation.nanos();

        assertThat(accepts("unlisted")).isFalse();

        assertThat(Duration.ofNanos(simulation.nanos() - start)).isLessThan(Duration.ofSeconds(6));
    }

    @Test
    void unknownKeysCauseAtMostTenReadsASecond() {
        for (int i = 0; i < 20; i++) {
            node.spawn(() -> {
                while (!directory.isListed("unlisted")) {
                    Self.sleep(Duration.ofMillis(1));
                }
            });
        }

        simulation.runFor(Duration.ofSeconds(3));

        assertThat(table.reads).isBetween(2, 31);
        table.list("unlisted", Duration.ZERO);
    }
}
