package dev.pando.proof.chaos.donations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.proof.chaos.donations.DonationsPlan.Cycle;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class DonationsPlanTest {

    private static final List<DonationsFault> ALL = List.of(DonationsFault.values());

    private static List<Cycle> draw(long seed, int count) {
        DonationsPlan plan = new DonationsPlan(seed, ALL, 3);
        return Stream.generate(plan::next).limit(count).toList();
    }

    @Test
    void aSeedAlwaysGivesTheSameFaults() {
        assertThat(draw(1, 30)).isEqualTo(draw(1, 30)).isNotEqualTo(draw(2, 30));
    }

    @Test
    void eachKindComesOnceBeforeAnyComesAgain() {
        List<Cycle> drawn = draw(3, 2 * ALL.size());

        assertThat(drawn.subList(0, ALL.size())).extracting(Cycle::fault).containsExactlyInAnyOrderElementsOf(ALL);
        assertThat(drawn.subList(ALL.size(), drawn.size()))
                .extracting(Cycle::fault)
                .containsExactlyInAnyOrderElementsOf(ALL);
        assertThat(drawn).extracting(Cycle::victim).containsOnly(1, 2, 3);
    }
}
