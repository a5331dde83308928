package dev.pando.bench.failover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.bench.child.NodePorts;
import dev.pando.bench.measure.FillTimes;
import dev.pando.bench.pekko.PekkoFailoverSubject;
import dev.pando.bench.pekko.PekkoShardingNode;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Each supervisor does its work between three nodes of this JVM, and finds its own outcome right.
@Tag("thorough")
final class FailoverSubjectTest {

    private final NodePorts ports = NodePorts.free(2);

    @Test
    void pandoDoesEachWork() throws Exception {
        try (PandoSupervisorNode _ = PandoSupervisorNode.join(1, ports, 1);
                FailoverSubject subject =
                        new PandoFailoverSubject(ports, index -> PandoSupervisorNode.join(index, ports, 3))) {
            for (int i = 0; i < 2; i++) {
                assertThat(subject.kill(30).audit()).contains(new WorkerAudit(0, 0));
            }
            for (int i = 0; i < 2; i++) {
                FillTimes laps = subject.start(4, List.of(10, 50));
                assertThat(laps.marks()).hasSize(2).isSorted();
                assertThat(laps.visible()).isGreaterThanOrEqualTo(laps.marks().getLast());
            }
            subject.call(4, 20).run(100);
        }
    }

    @Test
    void pekkoDoesEachWork() throws Exception {
        try (PekkoShardingNode _ = PekkoShardingNode.join(1, ports, 1);
                FailoverSubject subject =
                        new PekkoFailoverSubject(ports, index -> PekkoShardingNode.join(index, ports, 3))) {
            for (int i = 0; i < 2; i++) {
                assertThat(subject.start(4, List.of(10, 50)).marks()).hasSize(2).isSorted();
            }
            subject.call(4, 20).run(100);
        }
    }
}
