package dev.pando.horde;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.core.ExitException;
import dev.pando.core.ExitReason;
import dev.pando.core.NodeName;
import dev.pando.core.Protocols;
import dev.pando.core.Resources;
import dev.pando.core.Self;
import dev.pando.testkit.SimulatedNodes;
import dev.pando.testkit.Simulation;
import dev.pando.testkit.TestCluster;
import dev.pando.testkit.Verdict;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Children that implement `Handoff` keep what they have answered for, whatever happens to their nodes but a crash. In
/// simulated time.
@Tag("slow")
class KeptStatesTest {

    private static final int CHILDREN = 12;
    /// As many times 10 with `-Dpando.rounds=10`.
    private static final int SEEDS = 3 * Integer.getInteger("pando.rounds", 1);

    private static final Duration LIMIT = Duration.ofSeconds(5);
    private static final Duration CONVERGES = Duration.ofSeconds(60);

    /// The nodes, and the coins that each child has answered for.
    private static final class Bank implements AutoCloseable {
        final Simulation simulation;
        final SimulatedNodes<DistributedSupervisor> nodes;
        final Map<String, Set<Integer>> answered = new LinkedHashMap<>();
        private final List<String> closed = new ArrayList<>();
        private int coins;
        final Census census = new Census();

        Bank(long seed, int count) {
            simulation = Simulation.of(seed);
            Gate gate = new Gate();
            nodes = SimulatedNodes.start(
                    simulation,
                    count,
                    Protocols.of(Purse.class),
                    () -> Resources.of(census, gate),
                    (node, cluster) -> Supervisors.on(cluster, Placement.consistentHash()));
        }

        List<String> ids() {
            return IntStream.range(0, CHILDREN).mapToObj(i -> "p" + i).toList();
        }

        /// Has a child take a coin, by a process of the member's node.
        void put(TestCluster.Member<DistributedSupervisor> member, String id) {
            int coin = coins++;
            try {
                Router.byKey(member.app(), Purse::spec).call(id, new Purse.Put(coin), LIMIT);
                answered.computeIfAbsent(id, _ -> new LinkedHashSet<>()).add(coin);
            } catch (ExitException e) {
                simulation.note(member.name(), "has no answer for", id + ": " + e.reason());
            }
        }

        void putAll() {
            TestCluster.Member<DistributedSupervisor> first = nodes.member("n1");
            nodes.run(first.node(), () -> ids().forEach(id -> put(first, id)));
        }

        /// Stops a node in order, from now on.
        void close(String name) {
            simulation.note(name, "leaves", "");
            nodes.member(name).node().host().scheduler().start("close", () -> {
                nodes.member(name).node().close();
                closed.add(name);
            });
        }

        void awaitClosed(int count) {
            assertThat(nodes.until(() -> closed.size() == count, CONVERGES)).isTrue();
        }

        Verdict kept(String asked) {
            TestCluster.Member<DistributedSupervisor> member = nodes.member(asked);
            Router<String> router = Router.byKey(member.app(), Purse::spec);
            List<String> violations = new ArrayList<>();
            nodes.run(
                    member.node(),
                    () -> answered.forEach((id, coins) -> {
                        List<Integer> there =
                                router.call(id, new Purse.Look(), LIMIT).all();
                        Set<Integer> missing = new LinkedHashSet<>(coins);
                        missing.removeAll(there);
                        if (!missing.isEmpty()) {
                            violations.add(id + " has answered for " + missing + ", and does not have them");
                        }
                    }));
            return new Verdict(violations);
        }

        /// Has each node put a coin into every child, or move one, for a while.
        void work(Duration window) {
            long end = simulation.nanos() + window.toNanos();
            nodes.alive()
                    .forEach(member -> member.node().spawn(() -> {
                        RandomGenerator random = member.node().host().entropy().random();
                        while (simulation.nanos() < end) {
                            String id = "p" + random.nextInt(CHILDREN);
                            if (random.nextInt(8) == 0) {
                                move(member, id, random);
                            } else {
                                put(member, id);
                            }
                            Self.sleep(Duration.ofMillis(random.nextInt(400)));
                        }
                    }));
            nodes.runFor(window);
        }

        private static void move(TestCluster.Member<DistributedSupervisor> member, String id, RandomGenerator random) {
            List<NodeName> others = member.cluster().nodes();
            if (!others.isEmpty()) {
                try {
                    member.app().move(id, others.get(random.nextInt(others.size())), LIMIT);
                } catch (ExitException e) {
                    // It stays where it is, or has gone and the answer is lost.
                    return;
                }
            }
        }

        /// So that states are on their way for long.
        void slowDown(RandomGenerator random) {
            for (String from : nodes.names()) {
                for (String to : nodes.names()) {
                    if (!from.equals(to)) {
                        simulation.slow(from, to, Duration.ofMillis(random.nextInt(1_000)));
                    }
                }
            }
        }

        long conflicts() {
            return census.ends().stream()
                    .filter(end -> end.reason() instanceof ExitReason.NameConflict)
                    .count();
        }

        @Override
        public void close() {
            nodes.close();
        }
    }

    /// All nodes are cut off from each other, so that each runs a copy, and meet again. Some are cut off anew while
    /// copies still stand back.
    @Test
    void copiesThatMeetLoseNoState() {
        Simulation.seeds(SEEDS).forEach(seed -> {
            try (Bank bank = new Bank(seed, 3)) {
                bank.putAll();
                RandomGenerator random = bank.nodes.random("cuts");
                for (int cuts = 0; cuts < 3; cuts++) {
                    bank.nodes.names().forEach(name -> bank.nodes.partition(List.of(name)));
                    bank.work(Duration.ofSeconds(10));
                    bank.nodes.heal();
                    bank.slowDown(random);
                    bank.work(Duration.ofMillis(2_000 + random.nextInt(3_000)));
                }
                bank.nodes.heal();
                bank.nodes.converge(CONVERGES, Verdict::sound);
                bank.nodes.runFor(Duration.ofSeconds(10));
                assertThat(bank.conflicts()).isPositive();
                bank.nodes.require(bank.kept("n1"));
            }
        });
    }

    @Test
    void nodesThatLeaveTogetherLoseNoState() {
        Simulation.seeds(SEEDS).forEach(seed -> {
            try (Bank bank = new Bank(seed, 5)) {
                bank.putAll();
                RandomGenerator random = bank.nodes.random("leaves");
                int leaving = 2 + random.nextInt(3);
                for (int i = 0; i < leaving; i++) {
                    String name = "n" + (5 - i);
                    bank.simulation.after(Duration.ofMillis(random.nextInt(30)), () -> bank.close(name));
                }
                bank.awaitClosed(leaving);
                bank.nodes.require(bank.kept("n1"));
            }
        });
    }
}
