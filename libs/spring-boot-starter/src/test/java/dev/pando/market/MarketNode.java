package dev.pando.market;

import dev.pando.Pando;
import dev.pando.cluster.Cluster;
import dev.pando.cluster.ClusterConfig;
import dev.pando.cluster.discovery.StaticHosts;
import dev.pando.cluster.discovery.Topologies;
import dev.pando.cluster.discovery.Topology;
import dev.pando.cluster.topics.Topics;
import dev.pando.core.Application;
import dev.pando.core.Node;
import dev.pando.core.Resources;
import dev.pando.core.Strategy;
import dev.pando.core.Supervisable;
import dev.pando.core.Supervisor;
import dev.pando.spring.PandoAutoConfiguration;
import dev.pando.spring.internal.node.NoDatabaseAutoConfiguration;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.annotation.Bean;
import org.springframework.context.support.GenericApplicationContext;

/// Runs a [Market] in one of four forms, and answers each line of its standard input.
record MarketNode(String name, Path folder, int port, String hosts) {

    enum Form {
        NODE_START,
        APPLICATION,
        PANDO,
        SPRING_BOOT
    }

    public static void main(String[] arguments) throws IOException {
        var program = new MarketNode(arguments[1], Path.of(arguments[2]), Integer.parseInt(arguments[3]), arguments[4]);
        switch (Form.valueOf(arguments[0])) {
            case NODE_START -> program.runTree(false);
            case APPLICATION -> program.runTree(true);
            case PANDO -> program.runPando();
            case SPRING_BOOT -> program.runSpringBoot();
        }
    }

    private void runTree(boolean asApplication) throws IOException {
        Node node = Node.start(name, Market.PROTOCOLS);
        Cluster cluster = Cluster.of(
                node,
                ClusterConfig.of("market")
                        .cookie(Files.readString(folder.resolve("cookie")))
                        .listen("127.0.0.1", port));
        Market market = Market.of(cluster, Topics.of(cluster));
        node.addResources(Resources.of(market));
        List<Supervisable> children = new ArrayList<>(List.of(cluster, market.topics()));
        Market.children(name).forEach(child -> children.add(child.apply(market)));
        children.add(Topologies.of(cluster, Topology.of("peers", StaticHosts.of(hosts.split(",")))));
        Supervisor tree = Supervisor.of(Strategy.REST_FOR_ONE, children.toArray(Supervisable[]::new));
        Thread.ofPlatform().start(() -> answer(market));
        if (asApplication) {
            System.exit(Application.of(node, tree).run());
        } else {
            var _ = node.start(tree);
        }
    }

    private void runPando() {
        Pando.Builder builder =
                Pando.builder().nodeName(name).shards(2).cluster(config -> config.listen("127.0.0.1", port));
        Market.children(name).forEach(child -> builder.child(pando -> child.apply(marketOf(pando))));
        answer(marketOf(builder.start(folder.resolve("data"))));
    }

    private static Market marketOf(Pando pando) {
        if (!pando.node().resources().has(Market.class)) {
            pando.node().addProtocols(Market.PROTOCOLS);
            pando.addResource(Market.of(pando.cluster(), pando.topics()));
        }
        return pando.node().resources().get(Market.class);
    }

    @ImportAutoConfiguration({PandoAutoConfiguration.class, NoDatabaseAutoConfiguration.class})
    static final class Beans {
        @Bean
        Market market(Cluster cluster, Topics topics) {
            return Market.of(cluster, topics);
        }
    }

    private void runSpringBoot() {
        answer(new SpringApplicationBuilder(Beans.class)
                .web(WebApplicationType.NONE)
                .initializers((GenericApplicationContext context) -> Market.children(name)
                        .forEach(child -> context.registerBean(
                                "child" + context.getBeanDefinitionCount(),
                                Supervisable.class,
                                () -> child.apply(context.getBean(Market.class)))))
                .run(
                        "--logging.level.root=info",
                        "--pando.packages=dev.pando.market",
                        "--pando.node-name=" + name,
                        "--pando.cluster.port=" + port,
                        "--pando.cookie-file=" + folder.resolve("cookie"),
                        "--pando.topologies.peers.strategy=Epmd",
                        "--pando.topologies.peers.config.hosts=" + hosts)
                .getBean(Market.class));
    }

    /// A question is `members`, or the name of a feed.
    private static void answer(Market market) {
        for (String question = IO.readln(); question != null; question = IO.readln()) {
            IO.println("answer " + (question.equals("members") ? members(market) : totals(market, question)));
        }
    }

    private static String members(Market market) {
        return market.buyers().members(Market.TIMEOUT).active().size() + " "
                + market.sellers().members(Market.TIMEOUT).active().size();
    }

    /// The orders, reservations and confirmations of each trader.
    private static String totals(Market market, String feed) {
        var totals = new StringJoiner(" ");
        for (Market.Side side : Market.Side.values()) {
            for (String id : Market.TRADERS) {
                Trader.Counts own = market.router(side).call(id, new Trader.Read(), Market.TIMEOUT);
                Trader.Counts partner =
                        market.router(side.other()).call(Trader.partnerOf(id), new Trader.Read(), Market.TIMEOUT);
                totals.add(own.of("ordered " + feed) + " " + partner.of("reserved " + feed) + " "
                        + own.of("confirmed " + feed));
            }
        }
        return totals.toString();
    }
}
