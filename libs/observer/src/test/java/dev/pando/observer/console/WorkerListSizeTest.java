package dev.pando.observer.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.cluster.Cluster;
import dev.pando.cluster.ClusterConfig;
import dev.pando.cluster.Cookie;
import dev.pando.core.Node;
import dev.pando.core.Protocols;
import dev.pando.core.Strategy;
import dev.pando.core.Supervisor;
import dev.pando.horde.DistributedSupervisor;
import dev.pando.horde.Placement;
import dev.pando.testkit.FreePorts;
import dev.pando.tools.Poll;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Tag("slow")
@Timeout(180)
final class WorkerListSizeTest {

    @Test
    void theAnswerForAHundredThousandWorkersDiffersOnlyInItsTotal() {
        try (Node node = Node.start("alpha", Protocols.of(Basket.class))) {
            Cluster cluster = Cluster.of(
                    node,
                    ClusterConfig.of("shop")
                            .cookie(Cookie.random())
                            .listen("127.0.0.1", FreePorts.take(1).getFirst()));
            var carts = DistributedSupervisor.of(cluster, "carts", Placement.consistentHash());
            node.start(Supervisor.of(
                    Strategy.ONE_FOR_ONE, cluster, carts, Console.of(cluster).supervisor(carts)));

            Basket.startAll(carts, 10_000);
            String small = answer(node);
            assertThat(small).contains("\"total\":10000,", "cart-00099").hasSizeLessThan(20_000);

            Basket.startAll(carts, 100_000);
            Poll.eventually(() -> assertThat(answer(node)).isEqualTo(small.replace(":10000,", ":100000,")));
        }
    }

    private static String answer(Node node) {
        var rank = new WorkerSampler.Rank(new WorkerQuery(WorkerQuery.Sort.SYMPTOM, "", 100));
        return new String(Json.bytes(node.call(WorkerSampler.NAME, rank, Shop.DEADLINE)), StandardCharsets.UTF_8);
    }
}
