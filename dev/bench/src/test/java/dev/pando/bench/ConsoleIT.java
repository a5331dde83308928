package dev.pando.bench;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.bench.console.ConsoleBench;
import dev.pando.bench.console.WatchedWork;
import dev.pando.bench.measure.Work;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Two nodes in operating-system processes of their own, one of them with a page that comes and goes.
@Tag("thorough")
class ConsoleIT {

    @Test
    void eachWorkIsMeasuredWithAndWithoutAPage() throws Exception {
        List<WatchedWork> report = ConsoleBench.run(2, Duration.ofMillis(100));

        assertThat(report).extracting(WatchedWork::work).containsExactly(Work.CALL1, Work.CAST, Work.RPC64);
        assertThat(report).allSatisfy(row -> {
            assertThat(row.perSecond()).isPositive();
            assertThat(row.shares())
                    .hasSize(2)
                    .allSatisfy(share -> assertThat(share).isPositive());
        });
    }
}
