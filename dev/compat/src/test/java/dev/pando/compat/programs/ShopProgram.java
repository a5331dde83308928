package dev.pando.compat.programs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.cluster.Cluster;
import dev.pando.cluster.ClusterConfig;
import dev.pando.cluster.Cookie;
import dev.pando.cluster.discovery.StaticHosts;
import dev.pando.cluster.discovery.Topologies;
import dev.pando.cluster.discovery.Topology;
import dev.pando.core.Node;
import dev.pando.core.Pid;
import dev.pando.core.Registration;
import dev.pando.core.Self;
import dev.pando.core.Strategy;
import dev.pando.core.Supervisor;
import dev.pando.global.GlobalConfig;
import dev.pando.global.GlobalMeters;
import dev.pando.global.GlobalRegistry;
import dev.pando.observer.Alert;
import dev.pando.observer.ClusterMonitor;
import dev.pando.observer.MonitorConfig;
import dev.pando.testkit.FreePorts;
import dev.pando.testkit.TemporaryFolder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/// Two nodes that find each other over the network, a monitor with alerts, and names that a majority grants.
public final class ShopProgram {

    private static String tell(Alert alert) {
        return switch (alert) {
            case Alert.NodeJoined(var node, var _, var _) -> "joined " + node.name();
            case Alert.NodeLost(var node, var _) -> "lost " + node.name();
            case Alert.Healed _, Alert.BelowExpected _, Alert.Restored _ -> "other";
        };
    }

    private static Cluster cluster(Node node, Cookie cookie, int port) {
        return Cluster.of(node, ClusterConfig.of("shop").cookie(cookie).listen("127.0.0.1", port));
    }

    public static void main(String[] args) throws Exception {
        List<Integer> ports = FreePorts.take(2);
        String[] hosts = ports.stream().map(port -> "127.0.0.1:" + port).toArray(String[]::new);
        Cookie cookie = Cookie.random();
        BlockingQueue<String> alerts = new LinkedBlockingQueue<>();
        try (TemporaryFolder folder = TemporaryFolder.create("shop");
                Node till = Node.start("till");
                Node stock = Node.start("stock")) {
            Cluster tills = cluster(till, cookie, ports.getFirst());
            Cluster stocks = cluster(stock, cookie, ports.getLast());
            ClusterMonitor monitor = ClusterMonitor.of(
                    tills, new SimpleMeterRegistry(), MonitorConfig.of(2).onAlert(alert -> alerts.add(tell(alert))));
            GlobalRegistry names = GlobalRegistry.of(
                    tills, "names", GlobalConfig.voters(till.name()).directory(folder.path()));
            till.start(Supervisor.of(Strategy.REST_FOR_ONE, tills.childSpec(), monitor.childSpec(), names.childSpec()));
            stock.start(Supervisor.of(
                    Strategy.REST_FOR_ONE,
                    stocks.childSpec(),
                    Topologies.of(stocks, Topology.of("shop", StaticHosts.of(hosts)))
                            .childSpec()));

            assertThat(tills.awaitMembers(2, Duration.ofSeconds(30))).isTrue();
            assertThat(alerts.poll(30, TimeUnit.SECONDS)).isEqualTo("joined stock");
            Pid cashier = till.spawn(() -> Self.receive(String.class));
            assertThat(names.register("cashier", cashier, 1, Duration.ofSeconds(30)))
                    .isInstanceOf(Registration.Registered.class);
            SimpleMeterRegistry meters = new SimpleMeterRegistry();
            new GlobalMeters(names).bindTo(meters);
            assertThat(meters.get("pando.global.names.own").gauge().value()).isEqualTo(1);
        }
    }

    private ShopProgram() {}
}
