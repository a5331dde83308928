package dev.pando.horde;

import static dev.pando.horde.Continents.ROUND_TRIP;
import static dev.pando.horde.Continents.SCOPED;
import static dev.pando.horde.Continents.UNSCOPED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.testkit.Regions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The node that confirms a start is in the child's region, and in another zone if there is one.
@Tag("slow")
class NearbyWitnessTest {

    private static final int CHILDREN = 20;
    private static final Duration SECOND = Duration.ofSeconds(1);

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void noStartOrEndWaitsForAnotherRegionEvenWithoutAScope(int zones) {
        try (Continents world = new Continents(Regions.threeContinents().zones(zones), 9, _ -> UNSCOPED)) {
            for (int i = 0; i < CHILDREN; i++) {
                String id = "eu/" + i;
                assertThat(world.time(() -> world.start("n1", id))).isLessThan(ROUND_TRIP);
                assertThat(world.time(
                                () -> world.call("n1", () -> world.on("n1").terminate(id, SECOND))))
                        .isLessThan(ROUND_TRIP);
            }
        }
    }

    @Test
    void theOnlyNodeOfARegionAsksAnotherRegion() {
        try (Continents world = new Continents(Regions.threeContinents(), 3, _ -> UNSCOPED)) {
            assertThat(world.time(() -> world.start("n1", "eu/ada"))).isGreaterThanOrEqualTo(ROUND_TRIP);
        }
    }

    /// `n1` and `n3` share a zone. Both ask for each child, so each is owner, requester and bystander in turn.
    @Test
    void theLossOfAZoneLosesNoConfirmedChild() {
        try (Continents world = new Continents(Regions.of("eu").zones(2), 3, _ -> SCOPED)) {
            Set<String> confirmed = new TreeSet<>();
            List<String> zone = world.nodes.inZone("eu-a");
            for (int i = 0; i < 2 * CHILDREN; i++) {
                if (i == CHILDREN) {
                    world.nodes.runFor(SECOND);
                    assertThat(confirmed).hasSize(CHILDREN);
                    assertThat(world.on("n2").children()).allMatch(child -> child.state() == ChildState.RUNNING);
                    world.nodes.cutOneWay(zone, List.of("n2"));
                }
                String id = "eu/" + i;
                for (String node : zone) {
                    world.node(node).spawn(() -> {
                        world.on(node).startOrGet(Purse.spec(id));
                        confirmed.add(id);
                    });
                }
            }
            world.nodes.runFor(SECOND);
            world.nodes.crashZone("eu-a");
            world.nodes.runFor(Continents.DETECTION);

            List<String> lost = new ArrayList<>(confirmed);
            lost.removeIf(id -> world.on("n2").lookup(id).isPresent());
            assertThat(lost).isEmpty();
        }
    }

    @Test
    void startsContinueInOneZoneOnceTheOtherIsLost() {
        try (Continents world = new Continents(Regions.of("eu").zones(2), 3, _ -> SCOPED)) {
            world.nodes.partition(List.of("n2"));

            for (int i = 0; i < CHILDREN; i++) {
                assertThat(world.start("n1", "eu/" + i)).isEqualTo(world.start("n3", "eu/" + i));
            }
        }
    }
}
