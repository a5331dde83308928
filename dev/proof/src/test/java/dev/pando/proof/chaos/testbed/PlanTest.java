package dev.pando.proof.chaos.testbed;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class PlanTest {

    private static final int MAX = Plan.NODES_MAX;
    private static final List<Fault> ALL = Fault.among(MAX);

    @Test
    void aSeedGivesOnePlan() {
        assertThat(Plan.of(7, 20, ALL, MAX)).isEqualTo(Plan.of(7, 20, ALL, MAX));
        assertThat(Plan.of(7, 20, ALL, MAX).cycles())
                .isNotEqualTo(Plan.of(8, 20, ALL, MAX).cycles());
    }

    /// These are the plans of release 0.1.
    @Test
    void aSeedThatSomebodyHasKeptGivesTheSamePlanAgain() {
        assertThat(ofSeed(7, 6, 4))
                .containsExactly(
                        "cut-1-1-1 3|1|2 8279",
                        "cut-2-1 2|1,3 8576",
                        "kill 4|3,1,2 8534",
                        "cut-3-1 4|2,1,3 9495",
                        "cut-2-2 2,1|4,3 9051",
                        "slow 4|2,1,3 8679");
        assertThat(ofSeed(7, 6, 5))
                .containsExactly(
                        "stop 1|2,3 9051",
                        "flap 3|2,1 8400",
                        "cut-2-1 3|2,1 10818",
                        "cut-3-1 2|3,1,4 10073",
                        "cut-twice 4 then 1,3 10911",
                        "cut-2-2-1 3,4|5,2|1 9325");
    }

    private static List<String> ofSeed(long seed, int count, int nodes) {
        return Plan.of(seed, count, Fault.ofSeed(seed, nodes), nodes).cycles().stream()
                .map(cycle -> cycle.what() + " " + cycle.holdMillis())
                .toList();
    }

    @Test
    void aNewSeedDrawsAllKinds() {
        assertThat(ofSeed(1_000_000, 14, 4))
                .anyMatch(what -> what.startsWith("lost-link"))
                .anyMatch(what -> what.startsWith("leave"))
                .anyMatch(what -> what.startsWith("replace"))
                .anyMatch(what -> what.startsWith("busy"))
                .anyMatch(what -> what.startsWith("cut-2-1-1"));
    }

    @Test
    void noKindIsLeftOut() {
        Map<Fault, Integer> counts = new EnumMap<>(Fault.class);

        Plan.of(3, 30, ALL, MAX).cycles().forEach(cycle -> counts.merge(cycle.fault(), 1, Integer::sum));

        assertThat(counts).hasSize(ALL.size());
        assertThat(counts.values()).allMatch(count -> count == 2 || count == 3);
    }

    @Test
    void cyclesAreNumberedAndEachNodeJoinsOnce() {
        List<PlannedFault> cycles = Plan.of(5, 30, ALL, MAX).cycles();

        assertThat(cycles)
                .extracting(PlannedFault::number)
                .isSorted()
                .startsWith(1)
                .endsWith(30);
        assertThat(cycles).isSortedAccordingTo(Comparator.comparingInt(PlannedFault::nodes));
    }

    @ParameterizedTest
    @EnumSource(Fault.class)
    void partsAreAsTheKindHasThem(Fault fault) {
        for (PlannedFault cycle : Plan.of(11, 40, List.of(fault), MAX).cycles()) {
            List<Integer> sizes = cycle.parts().stream().map(List::size).toList();
            List<Integer> named = cycle.parts().stream().flatMap(List::stream).toList();

            assertThat(named).allMatch(node -> node >= 1 && node <= cycle.nodes());
            if (fault != Fault.CUT_TWICE) {
                assertThat(named).doesNotHaveDuplicates();
            }
            switch (fault) {
                case CUT_2_1 -> assertThat(sizes).containsExactly(1, 2);
                case CUT_2_2 -> assertThat(sizes).containsExactly(2, 2);
                case CUT_1_1_1 -> assertThat(sizes).containsExactly(1, 1, 1);
                case CUT_3_1 -> assertThat(sizes).containsExactly(1, 3);
                case CUT_4_1 -> assertThat(sizes).containsExactly(1, 4);
                case CUT_3_2 -> assertThat(sizes).containsExactly(2, 3);
                case CUT_2_2_1 -> assertThat(sizes).containsExactly(2, 2, 1);
                case CUT_TWICE -> assertThat(sizes).containsExactly(1, 2);
                case ONE_WAY -> assertThat(sizes.getFirst()).isOne();
                case CUT_2_1_1 -> assertThat(sizes).containsExactly(2, 1, 1);
                case LOST_LINK -> assertThat(sizes).containsExactly(1, 1);
                case LEAVE -> assertThat(sizes).containsExactly(2, cycle.nodes() - 2);
                case FLAP, SLOW, STOP, KILL, REPLACE, BUSY -> assertThat(sizes).containsExactly(1, cycle.nodes() - 1);
            }
            assertThat(cycle.holdMillis()).isBetween(8_000L, 11_000L);
        }
    }

    @Test
    void aPartitionLosesBothDirectionsAndOneWayLosesOne() {
        List<List<Integer>> parts = List.of(List.of(2), List.of(1, 3));

        assertThat(new PlannedFault(1, Fault.CUT_2_1, 3, parts, 8_000).lost())
                .containsExactlyInAnyOrder(way(2, 1), way(2, 3), way(1, 2), way(3, 2));
        assertThat(new PlannedFault(1, Fault.ONE_WAY, 3, parts, 8_000).lost())
                .containsExactlyInAnyOrder(way(2, 1), way(2, 3));
        assertThat(new PlannedFault(1, Fault.CUT_2_1, 3, parts, 8_000).what()).isEqualTo("cut-2-1 2|1,3");
        assertThat(new PlannedFault(1, Fault.ONE_WAY, 3, parts, 8_000).what()).isEqualTo("one-way 2>1,3");
    }

    @Test
    void thereAreNoMoreNodesThanThereMayBe() {
        assertThat(Fault.among(4)).contains(Fault.CUT_2_2, Fault.KILL).doesNotContain(Fault.CUT_3_2, Fault.CUT_TWICE);
        assertThat(Plan.of(2, 40, Fault.ofSeed(1_000_000, 3), 3).cycles()).allMatch(cycle -> cycle.nodes() == 3);
    }

    @Test
    void eachOfTwoPartitionsSeparatesItsNodesFromAllOthers() {
        List<List<Integer>> parts = List.of(List.of(1), List.of(1, 3));
        PlannedFault cycle = new PlannedFault(1, Fault.CUT_TWICE, 4, parts, 8_000);

        assertThat(cycle.around(List.of(1, 3)))
                .containsExactlyInAnyOrder(
                        way(1, 2), way(1, 4), way(3, 2), way(3, 4), way(2, 1), way(2, 3), way(4, 1), way(4, 3));
        assertThat(cycle.across()).hasSize(10).doesNotHaveDuplicates().contains(way(1, 3), way(3, 2));
        assertThat(cycle.what()).isEqualTo("cut-twice 1 then 1,3");
    }

    private static PlannedFault.Way way(int from, int to) {
        return new PlannedFault.Way(from, to);
    }
}
