package dev.pando.horde.internal.supervisor;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

final class MovePaceTest {
    private final MovePace pace = new MovePace(Duration.ofSeconds(3));
    private int waiting = 300;

    @Test
    void fourMovesRunAtOnceWhileTheBacklogIsOnSchedule() {
        assertThat(List.of(begin(0, 0), begin(4, 10), begin(1, 20))).containsExactly(4, 0, 3);
    }

    @Test
    void slowMovesAllBeginEvenlyWithinThreeSeconds() {
        assertThat(List.of(begin(0, 0), begin(4, 750), begin(75, 1_500), begin(150, 3_000)))
                .containsExactly(4, 71, 75, 150);
    }

    @Test
    void aLaterBacklogHasAScheduleOfItsOwn() {
        assertThat(begin(0, 0) + begin(0, 3_000)).isEqualTo(300);
        waiting = 300;

        assertThat(begin(0, 60_000)).isEqualTo(4);
    }

    private int begin(int underWay, long millis) {
        int begun = 0;
        while (waiting > 0 && pace.tryBegin(underWay + begun < 4, waiting, millis * 1_000_000)) {
            begun++;
            waiting--;
        }
        return begun;
    }
}
