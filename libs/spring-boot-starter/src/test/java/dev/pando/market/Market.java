package dev.pando.market;

import dev.pando.cluster.Cluster;
import dev.pando.cluster.Singleton;
import dev.pando.cluster.topics.Topics;
import dev.pando.core.ChildSpec;
import dev.pando.core.Node;
import dev.pando.core.Protocols;
import dev.pando.core.Supervisable;
import dev.pando.horde.DistributedSupervisor;
import dev.pando.horde.HordeRegistry;
import dev.pando.horde.Placement;
import dev.pando.horde.Router;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;

/// The parts of the application on one node.
record Market(
        Node node,
        Topics topics,
        DistributedSupervisor buyers,
        DistributedSupervisor sellers,
        HordeRegistry names,
        Singleton price) {

    static final Duration TIMEOUT = Duration.ofSeconds(30);
    static final List<String> TRADERS = List.of("ada", "bob", "cy", "di");
    static final Protocols PROTOCOLS = Protocols.of(Trader.class, Price.class);

    enum Side {
        BUYERS,
        SELLERS;

        Side other() {
            return this == BUYERS ? SELLERS : BUYERS;
        }
    }

    static Market of(Cluster cluster, Topics topics) {
        return new Market(
                cluster.node(),
                topics,
                supervisor(cluster, Side.BUYERS),
                supervisor(cluster, Side.SELLERS),
                HordeRegistry.of(cluster, "names"),
                Singleton.mayRunTwice(cluster, ChildSpec.of("price", new Price(false))));
    }

    private static DistributedSupervisor supervisor(Cluster cluster, Side side) {
        return DistributedSupervisor.of(
                cluster, side.name(), Placement.consistentHash(), id -> ChildSpec.of(id, new Trader(side, id)));
    }

    /// The children of the tree. Those that the workers use stop before the workers' supervisors.
    static List<Function<Market, Supervisable>> children(String feed) {
        return List.of(
                Market::buyers,
                Market::sellers,
                Market::names,
                Market::price,
                _ -> ChildSpec.of("local-price", new Price(true)),
                _ -> ChildSpec.of("feed", new Feed(feed)));
    }

    Router<String> router(Side side) {
        return (side == Side.BUYERS ? buyers : sellers).router();
    }

    long globalPrice() {
        return price.call(new Price.Get(), TIMEOUT);
    }

    long localPrice() {
        return node.call(names.via(node.name().toString()), new Price.Get(), TIMEOUT);
    }
}
