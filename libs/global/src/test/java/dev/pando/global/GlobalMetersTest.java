package dev.pando.global;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.core.ExitReason;
import dev.pando.core.Pid;
import dev.pando.core.Strategy;
import dev.pando.core.Supervisor;
import dev.pando.global.internal.RegistryServer;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class GlobalMetersTest {

    @Test
    void theMetersFollowTheRegistry() {
        try (Council council = Council.of(3)) {
            SimpleMeterRegistry meters = new SimpleMeterRegistry();
            new GlobalMeters(council.registry(1)).bindTo(meters);
            assertThat(value(meters, "names.own")).isZero();
            assertThat(value(meters, "lease.left.seconds")).isZero();

            council.leader();
            Pid holder = council.holder(1);
            council.on(1, () -> council.registry(1).register("key", holder, 1));

            council.until(() -> value(meters, "commit.index") > 0, Council.LIMIT);
            assertThat(value(meters, "names")).isEqualTo(1);
            assertThat(value(meters, "names.own")).isEqualTo(1);
            assertThat(value(meters, "voters")).isEqualTo(3);
            assertThat(value(meters, "leader")).isEqualTo(1);
            assertThat(value(meters, "term")).isPositive();
            assertThat(value(meters, "lease.left.seconds")).isBetween(5.0, (double) Council.LEASE.toSeconds());
        }
    }

    @Test
    void eachNodeHasItsOwnMetersForAsLongAsItRunsTheRegistry() {
        try (Council council = new Council(1, 2, 1)) {
            SimpleMeterRegistry meters = new SimpleMeterRegistry();
            new GlobalMeters(council.registry(2)).bindTo(meters);
            int each = meters.getMeters().size();
            GlobalConfig config = GlobalConfig.voters("n1").disks(council.disks::open);
            GlobalRegistry names = GlobalRegistry.of(council.cluster(1), "names", config);
            new GlobalMeters(names).bindTo(meters);
            assertThat(meters.getMeters())
                    .hasSize(2 * each)
                    .extracting(meter -> meter.getId().getTag("node"))
                    .containsOnly("n1@localhost", "n2@localhost");

            GlobalRegistry other = GlobalRegistry.of(council.cluster(1), "other", config);
            new GlobalMeters(other).bindTo(meters);
            Pid tree =
                    council.on(1, () -> council.node(1).start(Supervisor.of(Strategy.ONE_FOR_ONE, other.childSpec())));
            Pid server = council.node(1).whereis(RegistryServer.name("other")).orElseThrow();
            council.node(1).exit(server, ExitReason.killed());
            council.nodes.runFor(Duration.ofSeconds(1));
            assertThat(council.lives(server)).isFalse();
            assertThat(meters.getMeters()).hasSize(3 * each);

            council.on(1, () -> council.node(1).stop(tree, Council.LIMIT));
            assertThat(meters.getMeters())
                    .hasSize(2 * each)
                    .noneMatch(meter -> "other".equals(meter.getId().getTag("registry")));
        }
    }

    private static double value(SimpleMeterRegistry meters, String name) {
        return meters.get("pando.global." + name)
                .tag("registry", "names")
                .gauge()
                .value();
    }
}
