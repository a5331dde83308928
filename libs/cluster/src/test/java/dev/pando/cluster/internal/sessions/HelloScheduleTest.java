package dev.pando.cluster.internal.sessions;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HelloScheduleTest {

    private final HelloSchedule schedule = new HelloSchedule(Duration.ofSeconds(1));

    @ParameterizedTest
    @CsvSource({"50, 50", "90, 10", "17, 17", "100, 100"})
    void bothNodesOfASessionPickTheSameWaveAndNoNodeHasMoreThanSixteenPeersInOne(int one, int other) {
        int members = one + other;
        Map<String, Integer> sessions = new HashMap<>();
        for (int left = 0; left < one; left++) {
            for (int right = one; right < members; right++) {
                Duration delay = schedule.first(members, other, left, right);
                assertThat(schedule.first(members, one, right, left)).isEqualTo(delay);
                sessions.merge(left + " at " + delay, 1, Integer::sum);
                sessions.merge(right + " at " + delay, 1, Integer::sum);
            }
        }
        assertThat(sessions.values()).allMatch(count -> count <= HelloSchedule.WAVE_SIZE);
    }

    @ParameterizedTest
    @CsvSource({"17, 16", "32, 16", "200, 1"})
    void smallMergesAndJoinsAreNotPaced(int members, int added) {
        assertThat(schedule.first(members, added, 0, members - 1)).isZero();
    }

    @Test
    void theBackOffDoublesUpToALimitThatGrowsWithTheCluster() {
        assertThat(IntStream.of(0, 1, 2, 3, 4, 64)
                        .mapToLong(earlier -> schedule.repeat(99, earlier).toSeconds()))
                .containsExactly(1L, 2L, 4L, 7L, 7L, 7L);
        assertThat(schedule.repeat(16, 64)).hasSeconds(1);
    }
}
