package dev.pando.proof.simulate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.pando.core.Behaviour;
import dev.pando.core.Cast;
import dev.pando.core.ChildSpec;
import dev.pando.core.Durability;
import dev.pando.core.DurableServer;
import dev.pando.core.Exit;
import dev.pando.core.ExitException;
import dev.pando.core.ExitReason;
import dev.pando.core.GenServer;
import dev.pando.core.Handoff;
import dev.pando.core.NodeName;
import dev.pando.core.Pid;
import dev.pando.core.Protocols;
import dev.pando.core.Registration;
import dev.pando.core.Registry;
import dev.pando.core.Resources;
import dev.pando.core.Self;
import dev.pando.core.Signal;
import dev.pando.core.Step;
import dev.pando.global.GlobalConfig;
import dev.pando.global.GlobalRegistry;
import dev.pando.global.spi.MemoryDisks;
import dev.pando.horde.DistributedSupervisor;
import dev.pando.horde.HordeRegistry;
import dev.pando.horde.Placement;
import dev.pando.testkit.SimulatedNodes;
import dev.pando.testkit.SimulatedStateStore;
import dev.pando.testkit.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/// Plain, stateful and durable children keep their names, wherever the supervisor starts them next. Each exits with
/// `Normal` if its name is taken, which would end it for good.
@Tag("slow")
class ChildNamesTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final List<String> IDS =
            IntStream.range(0, 18).mapToObj(i -> "c" + i).toList();

    enum Kind {
        HORDE,
        GLOBAL
    }

    enum Event {
        MOVE,
        DRAIN,
        CRASH,
        PARTITION,
        PARTITION_WITH_RESTARTS
    }

    /// What the children of all nodes share with the test.
    static final class Shared {
        final Map<NodeName, Registry> registries = new HashMap<>();
        final List<ExitReason> ends = new ArrayList<>();
        Duration restoreTakes = Duration.ZERO;

        static Registry names() {
            return Objects.requireNonNull(
                    Self.resource(Shared.class).registries.get(Self.node().name()));
        }

        static int claim(String id) {
            Self.trapExits(true);
            if (Self.register(names(), id, "value") instanceof Registration.Taken) {
                throw Self.exit(ExitReason.normal());
            }
            return 0;
        }
    }

    record Restart() implements Cast {}

    interface Child extends GenServer<Restart, Integer> {
        @Override
        default Step<Integer> handle(Restart restart, Integer state) {
            return Step.stop(ExitReason.shutdown(), state);
        }

        @Override
        default Step<Integer> handleInfo(Signal signal, Integer state) {
            return signal instanceof Exit exit ? Step.stop(exit.reason(), state) : Step.noReply(state);
        }

        @Override
        default void terminate(ExitReason reason, Integer state) {
            Self.resource(Shared.class).ends.add(reason);
        }
    }

    record Plain(String id) implements Child {
        @Override
        public Integer init() {
            return Shared.claim(id);
        }
    }

    record Stateful(String id) implements Child, Handoff.AsIs<Integer> {
        @Override
        public Integer init() {
            return Shared.claim(id);
        }

        @Override
        public Integer restore(Integer state, int version) {
            Shared.claim(id);
            Self.sleep(Self.resource(Shared.class).restoreTakes);
            return state;
        }
    }

    record Durable(String id) implements Child, DurableServer<Restart, Integer> {
        @Override
        public Durability durability() {
            return Durability.of(id).name(Shared.names().via(id));
        }

        @Override
        public Integer init() {
            return 0;
        }
    }

    private final Shared shared = new Shared();

    private SimulatedNodes<DistributedSupervisor> start(long seed, Kind kind) {
        Simulation simulation = Simulation.of(seed);
        SimulatedStateStore store = SimulatedStateStore.of(simulation);
        MemoryDisks disks = new MemoryDisks(simulation.random("disks"));
        GlobalConfig config = GlobalConfig.voters("n1", "n2", "n3").disks(disks::open);
        SimulatedNodes<DistributedSupervisor> nodes = SimulatedNodes.start(
                simulation,
                3,
                Protocols.of(Plain.class, Stateful.class, Durable.class),
                () -> Resources.of(store, shared),
                (node, cluster) -> {
                    shared.registries.put(
                            node.name(),
                            kind == Kind.HORDE
                                    ? HordeRegistry.start(cluster, "names")
                                    : GlobalRegistry.start(cluster, "names", config));
                    return DistributedSupervisor.start(cluster, "workers", Placement.consistentHash());
                });
        nodes.runFor(Duration.ofSeconds(10));
        return nodes;
    }

    private static ChildSpec spec(String id) {
        List<Behaviour> kinds = List.of(new Plain(id), new Stateful(id), new Durable(id));
        return ChildSpec.of(id, kinds.get(IDS.indexOf(id) % kinds.size()));
    }

    private static NodeName next(Pid pid) {
        return NodeName.of(pid.node().name().equals("n2") ? "n3" : "n2");
    }

    static Stream<Arguments> events() {
        return Stream.of(Kind.values())
                .flatMap(kind -> Stream.of(Event.values())
                        .flatMap(event -> Simulation.seeds(2).mapToObj(seed -> Arguments.of(kind, event, seed))));
    }

    @ParameterizedTest
    @MethodSource("events")
    void everyChildRunsAndHoldsItsNameAfterwards(Kind kind, Event event, long seed) {
        try (var nodes = start(seed, kind)) {
            var n2 = nodes.member("n2");
            List<Pid> first = nodes.call(
                    n2.node(),
                    () -> IDS.stream()
                            .map(id -> n2.app().startOrGet(spec(id)).pid())
                            .toList());
            nodes.runFor(Duration.ofSeconds(1));

            happen(event, nodes, first);
            nodes.runFor(Duration.ofSeconds(45));

            for (var member : nodes.alive()) {
                Registry names = Objects.requireNonNull(
                        shared.registries.get(member.node().name()));
                assertThat(IDS)
                        .allSatisfy(id -> assertThat(member.app().lookup(id))
                                .as(id)
                                .isPresent()
                                .isEqualTo(names.lookup(id)));
            }
        }
    }

    private void happen(Event event, SimulatedNodes<DistributedSupervisor> nodes, List<Pid> first) {
        var n1 = nodes.member("n1");
        switch (event) {
            case MOVE -> {
                for (int i = 0; i < IDS.size(); i++) {
                    String id = IDS.get(i);
                    NodeName to = next(first.get(i));
                    assertThat(nodes.call(n1.node(), () -> n1.app().move(id, to, TIMEOUT)))
                            .isTrue();
                }
                assertThat(shared.ends).isNotEmpty().allMatch(DistributedSupervisor::isMove);
            }
            case DRAIN -> {
                assertThat(nodes.call(n1.node(), () -> n1.app().drain(TIMEOUT))).isZero();
                assertThat(shared.ends).isNotEmpty().allMatch(DistributedSupervisor::isMove);
            }
            case CRASH -> nodes.crash("n1");
            case PARTITION, PARTITION_WITH_RESTARTS -> {
                nodes.partition(List.of("n1"));
                nodes.runFor(Duration.ofSeconds(8 + 12 * (nodes.seed() & 1)));
                if (event == Event.PARTITION_WITH_RESTARTS) {
                    // The older copy gets the younger claim of the name, so supervisor and registry disagree.
                    first.forEach(pid -> nodes.member(pid.node().name()).node().cast(pid, new Restart()));
                    nodes.runFor(Duration.ofSeconds(1));
                }
                nodes.heal();
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void aChildWhoseMoveTimesOutGetsItsNameBackFromTheLateSuccessor(Kind kind) {
        try (var nodes = start(1, kind)) {
            var n1 = nodes.member("n1");
            Pid pid =
                    nodes.call(n1.node(), () -> n1.app().startOrGet(spec("c1")).pid());
            shared.restoreTakes = Duration.ofSeconds(8);

            assertThat(nodes.call(n1.node(), () -> n1.app().move("c1", next(pid), TIMEOUT)))
                    .isFalse();
            nodes.runFor(Duration.ofSeconds(20));

            assertThat(n1.app().lookup("c1")).contains(pid);
            assertThat(shared.registries.values()).allSatisfy(names -> {
                assertThat(names.lookup("c1")).contains(pid);
                assertThat(names.value("c1")).contains("value");
            });
        }
    }

    @ParameterizedTest
    @EnumSource
    void aNameThatAnotherLivingProcessHoldsIsTaken(Kind kind) {
        try (var nodes = start(1, kind)) {
            var n1 = nodes.member("n1");
            nodes.run(n1.node(), () -> n1.app().startOrGet(spec("c0")));
            nodes.runFor(Duration.ofSeconds(1));

            for (String id : List.of("a", "b", "c", "d", "e")) {
                ChildSpec rival = ChildSpec.of(id, new Plain("c0"));
                ExitException refused = nodes.call(
                        n1.node(),
                        () -> catchThrowableOfType(
                                ExitException.class, () -> n1.app().startOrGet(rival)));
                assertThat(refused.reason()).isEqualTo(ExitReason.normal());
            }
        }
    }
}
