package dev.pando.horde;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.horde.Baskets.Plain;
import dev.pando.horde.internal.SupervisorAccess;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A steady majority of the voters fails over in bounded time, or health says why it does not.
@Tag("slow")
class FailoverUnderChurnTest {

    private static final Quorum VOTERS = Quorum.of("n1", "n2", "n3");
    private static final Placement VOTERS_ONLY = Baskets.inOrder("n3", "n2", "n1");
    private static final Placement NEWEST = (_, candidates) -> candidates.stream()
            .map(Candidate::node)
            .max(Comparator.comparingInt(node -> Integer.parseInt(node.name().substring(1))));

    @ParameterizedTest
    @CsvSource({"8, 5, false", "2, 5, false", "2, 5, true"})
    void shortLivedNodesDelayAFailoverByOneMarginAtMost(int interval, int lifetime, boolean arePreferred) {
        try (var baskets = new Baskets(3, (arePreferred ? NEWEST : VOTERS_ONLY).withQuorum(VOTERS), Plain::new)) {
            baskets.add("n1", "ada");
            baskets.runFor(1);

            baskets.nodes.crash("n3");
            for (int second = 0; second < 32; second += interval) {
                String added = baskets.nodes.addNode().name();
                baskets.nodes.simulation().after(Duration.ofSeconds(lifetime), () -> baskets.nodes.crash(added));
                baskets.runFor(interval);
            }

            assertThat(baskets.processesOf("ada")).map(pid -> pid.node().name()).containsExactly("n3", "n2");
        }
    }

    @Test
    void healthSaysThatOtherVotersStillReachTheOwner() {
        try (var baskets = new Baskets(3, VOTERS_ONLY.withQuorum(VOTERS), Plain::new)) {
            baskets.add("n1", "ada");
            baskets.runFor(1);

            baskets.nodes.simulation().cut(List.of("n2"), List.of("n3"));
            baskets.runFor(60);

            assertThat(baskets.processesOf("ada")).hasSize(1);
            assertThat(baskets.on("n2", SupervisorAccess::down).orElseThrow().example())
                    .contains("'ada'", "no majority of the voters has missed that node for 10 s");
        }
    }
}
