package dev.pando.observer.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.cluster.Cluster;
import dev.pando.cluster.ClusterConfig;
import dev.pando.core.Node;
import dev.pando.horde.DistributedSupervisor;
import dev.pando.horde.Placement;
import dev.pando.horde.SupervisorOptions;
import dev.pando.observer.http.HealthChecks;
import dev.pando.observer.http.HealthProblem;
import dev.pando.testkit.FreePorts;
import dev.pando.tools.Poll;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
final class ScopedHealthTest {

    private final List<Integer> ports = FreePorts.take(2);

    @Test
    void aConsoleInAnotherScopeGetsHealthWithoutIds() {
        try (Node eu = Node.start("eu");
                Node us = Node.start("us")) {
            Cluster cluster = join(eu, "eu", 0);
            var carts = DistributedSupervisor.start(
                    cluster,
                    "carts",
                    SupervisorOptions.of(Placement.consistentHash()).scope("region"));
            HealthChecks health = HealthChecks.of(eu)
                    .check("carts.workers-hung", HealthProblem.Severity.WARNING, () -> Optional.of("'ada' hangs"));
            var facts = new NodeFacts(Parts.of(cluster).with(carts), health);
            join(us, "us", 1);
            Poll.until(() -> cluster.labels(us.name()).isPresent());

            Poll.eventually(
                    () -> assertThat(facts.health(0, eu.name()).toString()).contains("carts.workers-hung: 'ada'"));
            assertThat(facts.health(0, us.name()).toString())
                    .contains("carts.workers-hung: see the console of eu")
                    .doesNotContain("'ada'");
        }
    }

    private Cluster join(Node node, String region, int index) {
        return Cluster.join(
                node,
                ClusterConfig.of("shop")
                        .cookie("at-least-16-characters")
                        .label("region", region)
                        .listen("127.0.0.1", ports.get(index))
                        .hosts(List.of("127.0.0.1:" + ports.getFirst())));
    }
}
