package dev.pando.proof.simulate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.pando.core.Call;
import dev.pando.core.Durability;
import dev.pando.core.DurableServer;
import dev.pando.core.ExitException;
import dev.pando.core.ExitReason;
import dev.pando.core.Node;
import dev.pando.core.NodeName;
import dev.pando.core.Pid;
import dev.pando.core.Protocols;
import dev.pando.core.Resources;
import dev.pando.core.Step;
import dev.pando.global.GlobalConfig;
import dev.pando.global.GlobalRegistry;
import dev.pando.global.spi.MemoryDisks;
import dev.pando.testkit.SimulatedNodes;
import dev.pando.testkit.SimulatedStateStore;
import dev.pando.testkit.Simulation;
import dev.pando.testkit.TestCluster;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/// A durable server with a name that a majority grants.
final class DurableNamesTest {

    private static final Duration LEASE_IS_OVER = Duration.ofMinutes(1);

    /// Counts, on the node that holds its name.
    static final class Tally implements DurableServer<Tally.Next, Tally.Sum> {

        record Next() implements Call<Integer> {}

        record Sum(int value) {}

        private final GlobalRegistry names;

        Tally(GlobalRegistry names) {
            this.names = names;
        }

        @Override
        public Durability durability() {
            return Durability.of("tally").name(names.via("tally"));
        }

        @Override
        public Sum init() {
            return new Sum(0);
        }

        @Override
        public Step<Sum> handle(Next next, Sum sum) {
            return Step.reply(next, sum.value() + 1, new Sum(sum.value() + 1));
        }
    }

    @Test
    void theSideWithAMajorityGoesOnWithTheStateAndTheOtherOneCannotChangeIt() {
        Simulation simulation = Simulation.of(7);
        MemoryDisks disks = new MemoryDisks(simulation.random("disks"));
        GlobalConfig config = GlobalConfig.voters(NodeName.of("n1"), NodeName.of("n2"), NodeName.of("n3"))
                .disks(disks::open);
        SimulatedStateStore states = SimulatedStateStore.of(simulation);
        try (SimulatedNodes<GlobalRegistry> nodes = SimulatedNodes.start(
                simulation,
                3,
                Protocols.of(Tally.class),
                () -> Resources.of(states),
                (_, cluster) -> GlobalRegistry.start(cluster, "names", config))) {
            TestCluster.Member<GlobalRegistry> one = nodes.alive().getFirst();
            TestCluster.Member<GlobalRegistry> other = nodes.alive().getLast();
            Pid former = start(simulation, one);
            assertThat(next(simulation, one, former)).isEqualTo(1);

            nodes.partition(List.of(one.name()));
            simulation.runFor(LEASE_IS_OVER);

            Pid later = start(simulation, other);
            assertThat(next(simulation, other, later)).isEqualTo(2);
            assertThatExceptionOfType(ExitException.class).isThrownBy(() -> next(simulation, one, former));
            assertThatExceptionOfType(ExitException.class).isThrownBy(() -> start(simulation, one));

            nodes.heal();
            simulation.runFor(LEASE_IS_OVER);
            assertThatExceptionOfType(ExitException.class)
                    .isThrownBy(() -> start(simulation, one))
                    .satisfies(e -> assertThat(e.reason()).isEqualTo(ExitReason.normal()));
            assertThat(next(simulation, one, later)).isEqualTo(3);
        }
    }

    private static Pid start(Simulation simulation, TestCluster.Member<GlobalRegistry> member) {
        Node node = member.node();
        return simulation.call(node, () -> node.start(new Tally(member.app())));
    }

    private static int next(Simulation simulation, TestCluster.Member<GlobalRegistry> member, Pid tally) {
        return simulation.call(member.node(), () -> member.node().call(tally, new Tally.Next()));
    }
}
