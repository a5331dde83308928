package dev.pando.bench;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.bench.topics.TopicsBench;
import dev.pando.bench.topics.TopicsReport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Topics between three JVMs, one of which is killed.
@Tag("thorough")
class TopicsIT {

    @Test
    void eachContenderReachesAllSubscribersAndPandoSendsOneCopyToEachNode() throws Exception {
        TopicsReport report = TopicsBench.run(3_000, 1_000, true, _ -> {});

        assertThat(report.fanOuts()).hasSize(3).allMatch(row -> row.medianMillis() > 0);
        assertThat(report.fanOuts().getFirst().bytesPerNode()).isBetween(1024L, 2000L);
        assertThat(report.text()).contains("3,000 subscribers", "1,000 presences");
    }
}
