package dev.pando.testkit;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.cluster.Singleton;
import dev.pando.core.Call;
import dev.pando.core.ChildSpec;
import dev.pando.core.GenServer;
import dev.pando.core.Pid;
import dev.pando.core.Protocols;
import dev.pando.core.Resources;
import dev.pando.core.Self;
import dev.pando.core.Step;
import dev.pando.core.Strategy;
import dev.pando.core.Supervisor;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SingletonAcrossRegionsTest {

    record Who() implements Call<Pid> {}

    record Holder() implements GenServer<Who, Integer> {
        @Override
        public Integer init() {
            return 0;
        }

        @Override
        public Step<Integer> handle(Who who, Integer state) {
            return Step.reply(who, Self.pid(), state);
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void theLeaseDecidesAFailoverWhileTheSessionWithTheOldHolderLasts(long seed) {
        Simulation simulation = Simulation.of(seed);
        SimulatedLeaseStore leases = SimulatedLeaseStore.of(simulation, ofSeconds(5));
        Setup<Singleton> setup =
                Setup.of(Protocols.of(Holder.class), Resources::none, Regions.threeContinents(), (node, cluster) -> {
                    Singleton singleton = Singleton.of(cluster, ChildSpec.of("holder", new Holder()), leases);
                    node.start(Supervisor.of(Strategy.ONE_FOR_ONE, singleton));
                    return singleton;
                });
        try (SimulatedNodes<Singleton> nodes = SimulatedNodes.start(simulation, 3, setup)) {
            nodes.runFor(ofSeconds(5));
            Pid first = nodes.member("n1").app().whereis().orElseThrow();
            TestCluster.Member<Singleton> holder = nodes.member(first.node().name());
            TestCluster.Member<Singleton> caller = nodes.member(holder.name().equals("n1") ? "n2" : "n1");

            nodes.partitionRegion(holder.cluster().location().region().orElseThrow());
            leases.disconnect(holder.name(), ofMinutes(1));

            assertThat(nodes.until(
                            () -> caller.app()
                                    .whereis()
                                    .filter(pid -> !pid.equals(first))
                                    .isPresent(),
                            ofSeconds(12)))
                    .isTrue();
            assertThat(holder.node().isAlive(first)).isFalse();
            assertThat(caller.cluster().nodes()).contains(first.node());
            assertThat(nodes.call(caller.node(), () -> caller.app().call(new Who())))
                    .isNotEqualTo(first);
        }
    }
}
