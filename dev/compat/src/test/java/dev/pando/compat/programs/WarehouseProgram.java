package dev.pando.compat.programs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.cluster.Cluster;
import dev.pando.cluster.Groups;
import dev.pando.core.Call;
import dev.pando.core.ChildSpec;
import dev.pando.core.GenServer;
import dev.pando.core.Handoff;
import dev.pando.core.Node;
import dev.pando.core.NodeName;
import dev.pando.core.Pid;
import dev.pando.core.Protocols;
import dev.pando.core.Resources;
import dev.pando.core.Self;
import dev.pando.core.Start;
import dev.pando.core.Step;
import dev.pando.core.Strategy;
import dev.pando.core.Supervisor;
import dev.pando.horde.Candidate;
import dev.pando.horde.DistributedSupervisor;
import dev.pando.horde.HordeRegistry;
import dev.pando.horde.Placement;
import dev.pando.horde.Router;
import dev.pando.horde.SupervisorOptions;
import dev.pando.testkit.Setup;
import dev.pando.testkit.SimulatedNodes;
import dev.pando.testkit.Simulation;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Several nodes in a simulation: workers that keep their state when they move, a placement of the user's own, names,
/// groups and a router.
public final class WarehouseProgram {

    private static final Duration LIMIT = Duration.ofSeconds(30);

    record Shelf(String id) implements GenServer<Shelf.Put, Integer>, Handoff<Integer, Integer> {

        record Put(int items) implements Call<Integer> {}

        @Override
        public Integer init() {
            return 0;
        }

        @Override
        public Step<Integer> handle(Put put, Integer items) {
            return Step.reply(put, items + put.items(), items + put.items());
        }

        @Override
        public Integer export(Integer items) {
            return items;
        }

        @Override
        public Integer restore(Integer items, int version) {
            return items;
        }
    }

    /// The node with the fewest children.
    record Emptiest() implements Placement {
        @Override
        public Optional<NodeName> place(String id, List<Candidate> candidates) {
            return candidates.stream()
                    .min(Comparator.comparingLong(Candidate::children))
                    .map(Candidate::node);
        }
    }

    record Warehouse(Cluster cluster, DistributedSupervisor shelves, HordeRegistry names, Groups groups) {

        static Warehouse boot(Node node, Cluster cluster) {
            DistributedSupervisor shelves = DistributedSupervisor.of(
                    cluster, "shelves", SupervisorOptions.of(new Emptiest()).drain(Duration.ofSeconds(10)));
            node.start(Supervisor.of(Strategy.REST_FOR_ONE, shelves.childSpec()));
            return new Warehouse(
                    cluster, shelves, HordeRegistry.start(cluster, "names"), Groups.start(cluster, "groups"));
        }

        static ChildSpec shelf(String id) {
            return ChildSpec.of(id, new Shelf(id));
        }
    }

    public static void main(String[] args) {
        Setup<Warehouse> setup = Setup.of(Protocols.of(Shelf.class), Resources::none, Warehouse::boot);
        try (SimulatedNodes<Warehouse> nodes = SimulatedNodes.start(Simulation.of(7), 3, setup)) {
            Warehouse first = nodes.member("n1").app();
            Warehouse second = nodes.member("n2").app();
            Node here = nodes.member("n1").node();

            nodes.runFor(Duration.ofSeconds(5));

            Pid shelf = nodes.call(here, () -> switch (first.shelves().startOrGet(Warehouse.shelf("books"))) {
                case Start.Started(Pid pid) -> pid;
                case Start.AlreadyStarted(Pid pid) -> pid;
            });
            Router<String> router = Router.byKey(first.shelves(), Warehouse::shelf);
            assertThat(nodes.call(here, () -> router.call("books", new Shelf.Put(2), LIMIT)))
                    .isEqualTo(2);
            NodeName target = nodes.member(shelf.node().equals(here.name()) ? "n2" : "n1")
                    .node()
                    .name();
            assertThat(nodes.call(here, () -> first.shelves().move("books", target, LIMIT)))
                    .isTrue();
            assertThat(nodes.call(here, () -> router.call("books", new Shelf.Put(3), LIMIT)))
                    .isEqualTo(5);

            nodes.run(here, () -> {
                Pid clerk = here.spawn(() -> Self.receive(String.class));
                first.names().register("clerk", clerk, "first floor");
                first.groups().join("open", clerk);
            });
            assertThat(nodes.until(() -> second.groups().members("open").size() == 1, LIMIT))
                    .isTrue();
            assertThat(nodes.until(() -> second.names().value("clerk").isPresent(), LIMIT))
                    .isTrue();
        }
    }

    private WarehouseProgram() {}
}
