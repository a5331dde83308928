package dev.pando.bench.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.pando.bench.child.NodePorts;
import dev.pando.bench.measure.FillTimes;
import dev.pando.bench.measure.Load;
import dev.pando.bench.pekko.PekkoClusterNode;
import dev.pando.bench.pekko.PekkoDdata;
import dev.pando.bench.pekko.PekkoReceptionist;
import dev.pando.bench.pekko.PekkoRegistry;
import dev.pando.bench.pekko.PekkoRegistrySubject;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/// Each registry does its work between three nodes of this JVM, and finds its own outcome right.
@Tag("thorough")
final class RegistrySubjectTest {

    private static final int NODES = 3;

    private final NodePorts ports = NodePorts.free(NODES);

    @TestFactory
    Stream<DynamicTest> pandoDoesEachWork() {
        Map<String, Trial> trials = new LinkedHashMap<>();
        trials.put("fill", RegistrySubjectTest::fillTwice);
        trials.put("look up", subject -> {
            for (Load load : List.of(subject.lookUpFar(3), subject.lookUpNear(3))) {
                load.run(10);
            }
        });
        trials.put("weigh", subject -> assertThat(subject.heapFar()).isPositive());
        trials.put("join", subject -> {
            subject.clear();
            subject.fill(List.of(100));
            assertThat(subject.join(100, 2)).hasSize(2).allMatch(nanos -> nanos > 0);
            subject.clear();
        });
        trials.put("contend", subject -> assertThat(subject.contend(8, 20)).isEqualTo(20));
        trials.put("contend on nodes", subject -> {
            for (int i = 0; i < 2; i++) {
                assertThat(subject.contendOnNodes(20)).isBetween(0, 20);
                subject.clear();
            }
        });
        return trials.entrySet().stream()
                .map(trial -> dynamicTest(trial.getKey(), () -> {
                    NodePorts own = NodePorts.free(NODES);
                    try (var _ = PandoRegistryNode.join(1, own);
                            var _ = PandoRegistryNode.join(2, own);
                            RegistrySubject subject =
                                    new PandoRegistrySubject(own, generation -> newcomer(own, generation))) {
                        trial.getValue().run(subject);
                    }
                }));
    }

    /// In place of a JVM of its own.
    private static AutoCloseable newcomer(NodePorts ports, int generation) {
        Thread thread = Thread.ofVirtual().start(() -> {
            try {
                PandoRegistryNode.comeAndGo(ports, generation);
            } catch (InterruptedException e) {
                // It is closed.
            }
        });
        return () -> {
            thread.interrupt();
            thread.join();
        };
    }

    @Test
    void receptionistFills() throws Exception {
        pekkoFills(new PekkoReceptionist());
    }

    @Test
    void distributedDataFills() throws Exception {
        pekkoFills(new PekkoDdata());
    }

    private void pekkoFills(PekkoRegistry registry) throws Exception {
        List<AutoCloseable> far = new ArrayList<>();
        try {
            far.add(PekkoClusterNode.join(1, ports, registry));
            far.add(PekkoClusterNode.join(2, ports, registry));
            try (RegistrySubject subject = new PekkoRegistrySubject(ports, registry)) {
                fillTwice(subject);
            }
        } finally {
            for (AutoCloseable each : far) {
                each.close();
            }
        }
    }

    private static void fillTwice(RegistrySubject subject) throws Exception {
        for (int i = 0; i < 2; i++) {
            FillTimes laps = subject.fill(List.of(10, 250));
            assertThat(laps.marks()).hasSize(2).isSorted();
            assertThat(laps.lap(0)).isPositive();
            assertThat(laps.visible()).isGreaterThanOrEqualTo(laps.marks().getLast());
            subject.clear();
        }
    }

    @Test
    void placesSurviveTheirArgument() {
        assertThat(NodePorts.parse(ports.argument())).isEqualTo(ports);
        assertThat(ports.nodes()).isEqualTo(NODES);
        assertThat(ports.ports()).hasSize(NODES + 1);
    }

    @FunctionalInterface
    private interface Trial {
        void run(RegistrySubject subject) throws Exception;
    }
}
