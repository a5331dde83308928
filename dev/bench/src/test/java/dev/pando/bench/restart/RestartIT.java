package dev.pando.bench.restart;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Tag("thorough")
@Timeout(300)
final class RestartIT {
    @Test
    void theBenchmarkCountsTheLostStatesOfPekkosWorkersAndNoneOfPandos() throws Exception {
        RestartReport report = RestartBench.run(
                List.of(RestartBench.Kind.WORKERS),
                new RestartBench.Settings(100, 20, Duration.ofSeconds(1), List.of(Candidate.PANDO, Candidate.PEKKO)),
                _ -> {});

        assertThat(report.lines()).extracting(RestartReport.Line::lostStates).containsExactly(0, 100);
        assertThat(report.passes()).isTrue();
    }
}
