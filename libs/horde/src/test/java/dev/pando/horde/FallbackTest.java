package dev.pando.horde;

import static dev.pando.horde.Continents.DETECTION;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pando.core.NodeName;
import dev.pando.testkit.Regions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// `preferring` with an order of regions and a delay. `n1` is in `eu`, `n2` in `us`, and `n3` in `ap`.
@Tag("slow")
class FallbackTest {

    private static final Duration DELAY = Duration.ofMinutes(1);
    private static final Duration MARGIN = Duration.ofSeconds(2);
    private static final Placement EU_THEN_AP =
            Placement.consistentHash().preferring("region", List.of("eu", "ap"), DELAY);

    private static Continents world(Placement placement) {
        return new Continents(Regions.threeContinents(), 3, _ -> SupervisorOptions.of(placement));
    }

    @Test
    void aChildFailsOverInTheOrderOfTheRegionsAndEachTimeAfterTheDelay() {
        try (Continents world = world(EU_THEN_AP)) {
            world.start("n2", "ada");
            world.nodes.runFor(DELAY);

            crashAndExpectNothingDuringTheDelay(world, "n1");
            assertThat(world.births("ada")).containsExactly("eu", "ap");
            crashAndExpectNothingDuringTheDelay(world, "n3");
            assertThat(world.births("ada")).containsExactly("eu", "ap", "us");
        }
    }

    private static void crashAndExpectNothingDuringTheDelay(Continents world, String node) {
        List<String> before = world.births("ada");
        world.nodes.crash(node);
        assertThat(world.nodes.until(() -> world.on("n2").lookup("ada").isEmpty(), DETECTION))
                .isTrue();
        world.nodes.runFor(DELAY.minus(MARGIN));
        assertThat(world.births("ada")).isEqualTo(before);
        world.nodes.runFor(MARGIN.multipliedBy(2));
    }

    @Test
    void aPartitionThatHealsWithinTheDelayStartsNoSecondCopy() {
        try (Continents world = world(EU_THEN_AP)) {
            world.put("n1", "ada", 1);
            world.nodes.runFor(DELAY);
            world.nodes.partitionRegion("eu");
            world.nodes.runFor(DETECTION);
            assertThatThrownBy(() -> world.put("n3", "ada", 2)).hasMessageContaining("Timeout");
            world.nodes.heal();

            assertThat(world.coins("n3", "ada")).containsExactly(1);
            assertThat(world.births("ada")).containsExactly("eu");
        }
    }

    @Test
    void aRegionThatHasNeverJoinedIsAwaitedFromTheStartOfTheSupervisor() {
        Placement wrapped = Placement.consistentHash()
                .preferring("region", List.of("af", "us"), DELAY)
                .preferring("disk", "ssd");
        try (Continents world = world(wrapped)) {
            assertThatThrownBy(() -> world.start("n1", "ada")).hasMessageContaining("Timeout");
            world.nodes.runFor(DELAY);

            assertThat(world.region(world.start("n1", "ada"))).isEqualTo("us");
        }
    }

    @Test
    void aRollingRestartDuringAnOutageDoesNotRestartTheDelay() {
        try (Continents world = world(EU_THEN_AP)) {
            world.nodes.crash("n1");
            world.nodes.runFor(DELAY.plus(DETECTION));
            for (String node : List.of("n2", "n3")) {
                world.nodes.shutDown(node);
                world.nodes.restart(node);
                world.nodes.runFor(MARGIN);

                assertThat(world.region(world.start(node, "after " + node))).isEqualTo("ap");
            }
        }
    }

    @Test
    void aNodeThatStartsDuringTheDelayWaitsForTheRestOfIt() {
        try (Continents world = world(EU_THEN_AP)) {
            world.start("n2", "ada");
            world.nodes.runFor(DELAY.multipliedBy(2));
            world.nodes.crash("n1");
            world.nodes.runFor(DELAY.dividedBy(2));
            world.nodes.shutDown("n3");
            world.nodes.restart("n3");

            assertThat(world.nodes.until(() -> world.births("ada").size() > 1, DELAY.dividedBy(3)))
                    .isFalse();
            world.nodes.runFor(DELAY.dividedBy(3));
            assertThat(world.births("ada")).containsExactly("eu", "ap");
        }
    }

    @Test
    void aGracefulShutdownHandsTheStateToTheNextRegionWithoutDelay() {
        try (Continents world = world(EU_THEN_AP)) {
            world.put("n1", "ada", 1);

            assertThat(world.time(() -> world.nodes.shutDown("n1"))).isLessThan(DETECTION);
            assertThat(world.coins("n2", "ada")).containsExactly(1);
            assertThat(world.births("ada")).containsExactly("eu", "ap");
        }
    }

    @Test
    void thePlacementItselfDependsOnlyOnItsArguments() {
        List<Candidate> candidates = Stream.of("ap", "us")
                .map(region -> new Candidate(NodeName.of(region), new TreeMap<>(Map.of("region", region)), 0))
                .toList();

        assertThat(EU_THEN_AP.place("ada", candidates)).contains(NodeName.of("ap"));
    }

    @Test
    void anEmptyOrderAndANegativeDelayAreErrors() {
        Placement any = Placement.consistentHash();

        assertThatIllegalArgumentException().isThrownBy(() -> any.preferring("region", List.of(), DELAY));
        assertThatIllegalArgumentException().isThrownBy(() -> any.preferring("region", List.of("eu"), DELAY.negated()));
    }
}
