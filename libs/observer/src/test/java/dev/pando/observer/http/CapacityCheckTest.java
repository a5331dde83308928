package dev.pando.observer.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.horde.internal.SupervisorAccess.Load;
import java.time.Duration;
import org.junit.jupiter.api.Test;

final class CapacityCheckTest {

    private static final Duration DRAIN = Duration.ofSeconds(20);

    @Test
    void aFullHeapWarnsOnlyWithWorkers() {
        assertThat(CapacityCheck.problem(new Load(10, 30, DRAIN), 90).orElseThrow())
                .contains("90 %", "passivateAfter");
        assertThat(CapacityCheck.problem(new Load(10, 30, DRAIN), 60)).isEmpty();
        assertThat(CapacityCheck.problem(new Load(0, 0, DRAIN), 90)).isEmpty();
    }

    @Test
    void tooManyWorkersForTheDrainWarnUntilItIsRaisedOrOff() {
        assertThat(CapacityCheck.problem(new Load(100_000, 900_000, DRAIN), 10).orElseThrow())
                .contains("100000 workers", "SupervisorOptions.drain");
        assertThat(CapacityCheck.problem(new Load(100_000, 900_000, DRAIN.multipliedBy(10)), 10))
                .isEmpty();
        assertThat(CapacityCheck.problem(new Load(100_000, 900_000, Duration.ZERO), 10))
                .isEmpty();
    }
}
