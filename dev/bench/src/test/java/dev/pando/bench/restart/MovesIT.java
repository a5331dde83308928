package dev.pando.bench.restart;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.OS;

@Tag("thorough")
@Timeout(300)
final class MovesIT {
    @Test
    void aThirdOfTheWorkersMoveAndOnlyPekkosLoseTheirStates() throws Exception {
        MovesReport report = MovesBench.run(List.of(Candidate.PANDO, Candidate.PEKKO), 2_000, _ -> {});

        assertThat(report.passes()).as(report.text()).isTrue();
        MovesReport.Line pekko = report.lines().getLast();
        assertThat((long) pekko.lostStates()).isEqualTo(pekko.moved());
        assertThat(report.lines()).allSatisfy(line -> {
            assertThat(line.moved()).isBetween(400L, 1_000L);
            assertThat(line.untilAnswered().processorMicros())
                    .isGreaterThan(line.untilLeft().processorMicros());
            assertThat(line.untilLeft().bytes() > 0).isEqualTo(OS.LINUX.isCurrentOs());
        });
    }
}
