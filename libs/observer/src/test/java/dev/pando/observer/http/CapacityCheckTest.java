package dev.pando.observer.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.horde.internal.SupervisorAccess.Load;
import java.lang.management.MemoryUsage;
import java.time.Duration;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class CapacityCheckTest {

    private static final Duration DRAIN = Duration.ofSeconds(20);

    @Test
    void aFullOldGenerationCountsAtOnceAlthoughItIsOnlyAPartOfTheHeap() {
        var serial = new LiveHeap(1000);

        assertThat(LongStream.of(69, 621).map(used -> serial.percentAfter(new MemoryUsage(0, used, 690, 690))))
                .containsExactly(10L, 90L);
    }

    @Test
    void garbageThatSomeCollectionsLeaveBehindIsNotLive() {
        var g1 = new LiveHeap(100);

        assertThat(LongStream.of(50, 96, 96, 96, 90, 91, 92, 93)
                        .map(used -> g1.percentAfter(new MemoryUsage(0, used, 100, 100))))
                .containsExactly(50L, 50L, 50L, 50L, 50L, 50L, 50L, 90L);
    }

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
