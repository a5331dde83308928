package dev.pando.bench.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pando.bench.measure.Effort;
import dev.pando.bench.measure.Load;
import dev.pando.bench.measure.Meters;
import dev.pando.bench.measure.Row;
import dev.pando.bench.measure.Sample;
import dev.pando.bench.measure.Suite;
import dev.pando.bench.measure.Timing;
import dev.pando.bench.measure.Waits;
import dev.pando.bench.measure.Work;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("slow")
final class LocalMeterTest {

    private static final List<Work> SAVINA = List.of(Work.BIG, Work.BANKING, Work.PHILOSOPHERS, Work.CHAMENEOS);

    @ParameterizedTest
    @MethodSource("works")
    void eachWorkGivesItsRows(Work work) throws Exception {
        List<Sample> samples;
        try (LocalSubject subject = new PandoLocalSubject()) {
            samples = new LocalMeter(subject, Meters.TINY).measure(work);
        }

        Meters.assertRows(samples, work);
        assertThat(samples).allSatisfy(sample -> assertThat(sample.value()).isFinite());
    }

    @Tag("thorough")
    @ParameterizedTest
    @FieldSource("SAVINA")
    void eachSavinaProgramGivesItsRowAtFullSize(Work work) throws Exception {
        eachWorkGivesItsRows(work);
    }

    static List<Work> works() {
        return Work.all(Suite.LOCAL).stream()
                .filter(work -> work != Work.MILLION && !SAVINA.contains(work))
                .toList();
    }

    @Test
    void aBatchGrowsUntilItIsLongEnoughOrAsLargeAsItMayBe() throws Exception {
        Timing timing = Timing.of(_ -> {}, 1_000, new Effort(Duration.ZERO, 3, Duration.ofSeconds(10), 1, 1_000, 2));

        assertThat(timing.operations()).isBetween(1_000L, 1_999L);
        assertThat(timing.nanos()).hasSize(3);
    }

    @Test
    void aColdRowWarmsUpForAtMostOneAndAHalfSeconds() {
        assertThat(Effort.FULL.cold().warmUp()).isEqualTo(Duration.ofMillis(1500));
        assertThat(Meters.TINY.cold()).isEqualTo(Meters.TINY);
    }

    @Test
    void anOutsideCallWithAWrongReplyEndsTheMeasurement() {
        Load stuck = OutsideCalls.of(2, () -> () -> 1);

        assertThatThrownBy(() -> stuck.run(4)).hasMessageContaining("the server's count: expected 2, but it is 1");
    }

    @Test
    void batchesTogetherHaveTheRateOfAllOperationsInAllTheTime() {
        Timing timing = new Timing(100, List.of(1_000_000_000L, 1_000_000_000L, 4_000_000_000L), 0);

        assertThat(timing.sample(Row.START).value()).isEqualTo(100);
        assertThat(timing.together().sample(Row.START).value()).isEqualTo(50);
    }

    @Test
    void eachBatchIsClearedAwayBeforeTheNext() throws Exception {
        AtomicLong left = new AtomicLong();
        Load load = new Load() {
            @Override
            public void run(long operations) {
                Waits.check("left by the batch before", 0, left.getAndSet(operations));
            }

            @Override
            public void settle() {
                left.set(0);
            }
        };

        Timing.of(load, 8, Meters.TINY);

        assertThat(left).hasValue(0);
    }

    @Test
    void aWrongOutcomeEndsTheMeasurement() {
        Load wrong = operations -> Waits.check("messages", operations, operations - 1);

        assertThatThrownBy(() -> Timing.of(wrong, 1, Meters.TINY))
                .isInstanceOf(IllegalStateException.class)
                .hasMessage("messages: expected 1, but it is 0");
    }

    @Test
    void allocationIsCountedInVirtualThreadsToo() throws Exception {
        Load allocating = operations -> Thread.ofVirtual()
                .start(() -> {
                    for (long i = 0; i < operations; i++) {
                        sink = new byte[1_000_000];
                    }
                })
                .join();

        Sample sample = Timing.of(allocating, 16, Meters.TINY).allocated(Row.SEND_ALLOCATED);

        assertThat(sample.value()).isGreaterThan(1_000_000);
    }

    /// Keeps the compiler from dropping what nobody reads.
    private static volatile byte[] sink = {};
}
