package dev.pando.horde;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.horde.Baskets.Add;
import dev.pando.horde.Baskets.Merging;
import dev.pando.horde.Baskets.Plain;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Nodes that agree on the candidates start an id once, although their records differ for milliseconds.
@Tag("slow")
class SingleStartTest {

    private static final List<String> IDS =
            IntStream.range(0, 90).mapToObj(i -> "b" + i).toList();

    static Stream<Placement> placements() {
        return Stream.of(
                Placement.consistentHash(),
                Placement.random(),
                Placement.boundedLoad(0.01),
                Placement.boundedLoad(0.01).preferring("zone", "a").withQuorum(Quorum.of("n1", "n2", "n3")));
    }

    @ParameterizedTest
    @MethodSource("placements")
    void concurrentRequestsStartOneCopyAndOneMoreAfterItsEnd(Placement placement) {
        try (var baskets = new Baskets(3, placement, Plain::new)) {
            IDS.forEach(id -> callFromAllNodes(baskets, id));
            baskets.runFor(1);
            assertThat(IDS).allSatisfy(id -> assertThat(baskets.processesOf(id)).hasSize(1));

            for (String id : IDS) {
                assertThat(baskets.terminate("n1", id)).isTrue();
                callFromAllNodes(baskets, id);
            }
            baskets.runFor(1);

            assertThat(IDS).allSatisfy(id -> {
                assertThat(baskets.processesOf(id)).hasSize(2);
                assertThat(baskets.add("n1", id)).containsExactlyInAnyOrder("n1", "n2", "n3");
            });
        }
    }

    /// A failover has no arbiter, so that each node keeps its own bound.
    @Test
    void theDuplicatesOfAFailoverWithBoundedLoadAreMerged() {
        try (var baskets = new Baskets(5, Placement.boundedLoad(0.01), Merging::new)) {
            IDS.forEach(id -> baskets.add("n1", id));
            baskets.runFor(1);

            baskets.nodes.crash("n3");
            IDS.forEach(id -> callFromAllNodes(baskets, id));
            baskets.runFor(25);

            assertThat(IDS).allSatisfy(id -> {
                baskets.onlyCopy(id);
                assertThat(baskets.add("n1", id)).containsExactlyInAnyOrder("n1", "n2", "n4", "n5");
            });
        }
    }

    private static void callFromAllNodes(Baskets baskets, String id) {
        for (var member : baskets.nodes.alive()) {
            member.node().spawn(() -> member.app().router().call(id, new Add(List.of(member.name())), Baskets.TIMEOUT));
        }
        baskets.nodes.runFor(Duration.ofMillis(2));
    }
}
