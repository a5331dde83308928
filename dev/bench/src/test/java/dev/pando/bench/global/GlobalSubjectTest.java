package dev.pando.bench.global;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.bench.child.NodePorts;
import dev.pando.bench.measure.Load;
import dev.pando.bench.registry.PandoRegistryNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Three nodes of this JVM vote on names, and the one that measures finds its own outcome right.
@Tag("thorough")
final class GlobalSubjectTest {

    private GlobalSubject subject;

    @BeforeEach
    void start(@TempDir Path logs) throws Exception {
        NodePorts ports = NodePorts.free(3);
        subject = new PandoGlobalSubject(ports, logs, index -> PandoRegistryNode.vote(index, ports, logs));
    }

    @AfterEach
    void end() {
        subject.close();
    }

    @Test
    void eachNameIsTimedAndGivenUp() throws Exception {
        List<Long> took = new ArrayList<>();
        for (Load names : List.of(subject.register(1, took::add), subject.register(4, _ -> {}))) {
            for (int i = 0; i < 2; i++) {
                names.run(5);
                names.settle();
            }
        }

        assertThat(took).hasSize(10).allMatch(nanos -> nanos > 0);
    }

    @Test
    void whatANameCostsAtLeastIsTimed() throws Exception {
        List<Long> took = new ArrayList<>();
        subject.bare(took::add).run(5);

        assertThat(took).hasSize(5).allMatch(nanos -> nanos > 0);
    }

    @Test
    void namesOfAnotherNodeAreLookedUp() throws Exception {
        subject.lookUp(10).run(100);
    }

    @Test
    void aMajorityIsAskedForNames() throws Exception {
        subject.read(4, 10).run(100);
    }

    @Test
    void theLeaderCanBeKilledRepeatedly() throws Exception {
        for (int i = 0; i < 3; i++) {
            assertThat(subject.lose()).isPositive();
        }
    }
}
