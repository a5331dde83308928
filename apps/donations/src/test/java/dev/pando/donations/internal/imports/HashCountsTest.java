package dev.pando.donations.internal.imports;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HashCountsTest {

    @ParameterizedTest
    @ValueSource(longs = {0, -1, Long.MIN_VALUE, 1L << 32})
    void everyNumberIsCounted(long number) {
        var counts = new HashCounts();

        assertThat(counts.add(number)).isEqualTo(1);
        assertThat(counts.add(number)).isEqualTo(2);
        assertThat(counts.add(number + 1)).isEqualTo(1);
    }

    @Test
    void countsSurviveGrowthAndCrowding() {
        var counts = new HashCounts();
        for (int time = 1; time <= 3; time++) {
            for (long number = 0; number < 5_000; number++) {
                // The low bits, which choose the place, take few values.
                assertThat(counts.add(number << 8)).isEqualTo(time);
            }
        }
    }
}
