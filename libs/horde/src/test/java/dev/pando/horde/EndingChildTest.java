package dev.pando.horde;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.core.Cast;
import dev.pando.core.ChildSpec;
import dev.pando.core.ExitReason;
import dev.pando.core.GenServer;
import dev.pando.core.Pid;
import dev.pando.core.Protocols;
import dev.pando.core.Resources;
import dev.pando.core.Self;
import dev.pando.core.Start;
import dev.pando.core.Step;
import dev.pando.testkit.SimulatedNodes;
import dev.pando.testkit.Simulation;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class EndingChildTest {

    private static final ChildSpec SPEC = ChildSpec.of("slow", new SlowToEnd());

    record SlowToEnd() implements GenServer<SlowToEnd.Nothing, Integer> {
        record Nothing() implements Cast {}

        @Override
        public Integer init() {
            return 0;
        }

        @Override
        public Step<Integer> handle(Nothing nothing, Integer state) {
            return Step.noReply(state);
        }

        @Override
        public void terminate(ExitReason reason, Integer state) {
            Self.sleep(Duration.ofSeconds(1));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"n1", "n2"})
    void startOrGetWaitsForTheSuccessorOfAPassivatingChild(String asking) {
        SupervisorOptions options =
                SupervisorOptions.of(Placement.consistentHash()).passivateAfter(Duration.ofSeconds(2));
        try (var nodes = SimulatedNodes.start(
                Simulation.of(1),
                2,
                Protocols.of(SlowToEnd.class),
                Resources::none,
                (_, cluster) -> DistributedSupervisor.start(cluster, "workers", options))) {
            DistributedSupervisor supervisor = nodes.member(asking).app();
            Pid first = nodes.call(
                    supervisor.node(), () -> supervisor.startOrGet(SPEC).pid());
            assertThat(nodes.until(
                            () -> Supervisors.state(supervisor, "slow").equals(List.of(ChildState.STOPPING)),
                            Duration.ofSeconds(5)))
                    .isTrue();

            Start next = nodes.call(supervisor.node(), () -> supervisor.startOrGet(SPEC, Duration.ofMillis(1200)));

            assertThat(next).isInstanceOf(Start.Started.class);
            assertThat(next.pid()).isNotEqualTo(first);
        }
    }
}
