package dev.pando.proof.chaos.grants;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.proof.chaos.testbed.PlannedFault.Way;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class GrantsPlanTest {

    private static final List<GrantsFault> ALL = List.of(GrantsFault.values());
    private static final List<Integer> ORDER = List.of(4, 3, 5, 1, 2);
    private static final List<Integer> VOTERS = List.of(1, 2, 3);
    private static final int LEADER = 2;

    private static List<GrantsCycle> drawn(long seed, int count) {
        GrantsPlan plan = new GrantsPlan(seed, ALL, 5);
        return Stream.generate(plan::next).limit(count).toList();
    }

    private static GrantsCycle cycle(GrantsFault fault) {
        return new GrantsCycle(1, fault, ORDER, 6_000);
    }

    @Test
    void aSeedGivesOnePlan() {
        assertThat(drawn(7, 30)).isEqualTo(drawn(7, 30)).isNotEqualTo(drawn(8, 30));
    }

    @Test
    void eachTurnHasAllKindsAndOneMoreKillOfTheLeader() {
        List<GrantsFault> turn =
                drawn(3, ALL.size() + 1).stream().map(GrantsCycle::fault).toList();

        assertThat(turn.subList(0, ALL.size())).containsExactlyInAnyOrderElementsOf(ALL);
        assertThat(turn.getLast()).isEqualTo(GrantsFault.KILL_LEADER);
    }

    @Test
    void aFaultLastsLongerThanALease() {
        assertThat(drawn(5, 40)).allMatch(cycle -> cycle.holdMillis() > GrantsWorkload.LEASE.toMillis() * 3 / 2);
    }

    @ParameterizedTest
    @EnumSource(GrantsFault.class)
    void eachFaultHitsTheRoleThatItNames(GrantsFault fault) {
        List<Integer> hit = cycle(fault).hit(VOTERS, LEADER);

        assertThat(hit)
                .isEqualTo(
                        switch (fault) {
                            case KILL_LEADER, CUT_LEADER, STOP_LEADER -> List.of(LEADER);
                            case RING -> List.of(LEADER, 3);
                            case SPLIT, REPLACE_VOTER -> List.of(3, 4);
                            case STOP_HOLDER -> List.of(4);
                            case RESTART_VOTERS -> VOTERS;
                            case SKEW -> ORDER;
                        });
    }

    @Test
    void aSplitLeavesAVoterAndAnotherNodeWithoutAMajority() {
        GrantsCycle split = cycle(GrantsFault.SPLIT);
        List<Integer> hit = split.hit(VOTERS, LEADER);

        assertThat(split.alone(hit)).containsExactly(3, 4);
        assertThat(split.lost(hit))
                .hasSize(12)
                .contains(new Way(3, 1), new Way(5, 4))
                .doesNotContain(new Way(3, 4));
    }

    @Test
    void inARingTwoVotersDoNotHearEachOtherAndNobodyIsAlone() {
        GrantsCycle ring = cycle(GrantsFault.RING);
        List<Integer> hit = ring.hit(VOTERS, LEADER);

        assertThat(ring.lost(hit)).containsExactlyInAnyOrder(new Way(2, 3), new Way(3, 2));
        assertThat(ring.alone(hit)).isEmpty();
    }

    @Test
    void onlyPartitionsLoseFrames() {
        assertThat(Arrays.stream(GrantsFault.values())
                        .filter(fault -> !cycle(fault).lost(List.of(1, 2)).isEmpty()))
                .containsExactly(GrantsFault.CUT_LEADER, GrantsFault.SPLIT, GrantsFault.RING);
    }
}
