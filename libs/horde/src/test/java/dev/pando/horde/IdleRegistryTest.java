package dev.pando.horde;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.cluster.PeerInfo;
import dev.pando.core.Protocols;
import dev.pando.core.Resources;
import dev.pando.testkit.SimulatedNodes;
import dev.pando.testkit.Simulation;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What the servers of a registry tell each other while nothing changes.
@Tag("slow")
class IdleRegistryTest {

    private static final Duration MINUTE = Duration.ofMinutes(1);

    @ParameterizedTest
    @ValueSource(ints = {3, 12, 25})
    void aServerSendsADigestASecondAtMostAndLeavesOutNoPeer(int size) {
        try (SimulatedNodes<HordeRegistry> nodes = SimulatedNodes.start(
                Simulation.of(1),
                size,
                Protocols.none(),
                Resources::none,
                (_, cluster) -> HordeRegistry.start(cluster, "names"))) {
            nodes.runFor(Duration.ofSeconds(15));
            List<Long> before = sent(nodes);

            nodes.runFor(MINUTE);

            List<Long> after = sent(nodes);
            List<Long> digests = IntStream.range(0, size - 1)
                    .mapToObj(peer -> after.get(peer) - before.get(peer))
                    .toList();
            assertThat(digests).allMatch(count -> count > 0);
            assertThat(digests.stream().mapToLong(count -> count).sum()).isLessThanOrEqualTo(MINUTE.toSeconds());
        }
    }

    /// How many signals the first node has sent to each other one.
    private static List<Long> sent(SimulatedNodes<HordeRegistry> nodes) {
        return nodes.alive().getFirst().cluster().peers().stream()
                .map(PeerInfo::signalsSent)
                .toList();
    }
}
