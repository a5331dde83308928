package dev.pando.proof.chaos.regions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.proof.chaos.regions.DelaySwitch.Traffic;
import dev.pando.proof.chaos.regions.Findings.Phase;
import dev.pando.proof.chaos.regions.Observation.Kind;
import dev.pando.proof.chaos.testbed.InjectedBug;
import dev.pando.proof.chaos.testbed.Report;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class FindingsTest {

    private static final Traffic CLEAN = new Traffic(100, 10_000, 0, 5);

    private final Findings findings = new Findings();

    @BeforeEach
    void answerFastDuringAPartition() {
        findings.begin(Phase.PARTITIONED);
        for (int i = 0; i < 99; i++) {
            add(Kind.CALLED, "eu-a", 5, "eu/1");
        }
    }

    private void add(Kind kind, String node, int millis, String text) {
        String line = new Observation(kind, node, Duration.ofMillis(millis).toNanos(), text).line();
        findings.add(Observation.parse(line).orElseThrow());
    }

    private String report(Traffic traffic) {
        Report report = new Report(1, InjectedBug.NONE);
        findings.report(traffic, report);
        return report.text();
    }

    @Test
    void oneSlowRequestInAHundredAndAFailoverAfterTheCrashPass() {
        add(Kind.STARTED, "eu-a", 80, "eu/2");
        add(Kind.BORN, "eu-a", 0, "eu/2");
        findings.begin(Phase.ZONE_LOST);
        add(Kind.BORN, "eu-b", 0, "eu/2");

        assertThat(report(CLEAN)).contains("All checks passed");
    }

    @Test
    void slowRequestsSecondCopiesAndLeaksAreViolations() {
        add(Kind.CALLED, "eu-a", 80, "eu/1");
        add(Kind.CALLED, "eu-a", 80, "eu/1");
        add(Kind.BORN, "eu-a", 0, "eu/1");
        add(Kind.BORN, "us-a", 0, "eu/1");

        assertThat(report(new Traffic(100, 10_000, 1, 5)))
                .contains("2 of 101 regional requests", "a second copy of eu/1", "outside its region", "in 1 frames");
    }

    @Test
    void aRunWithoutDelayOrWithoutAVisibleMarkerProvesNothing() {
        findings.begin(Phase.CONNECTED);
        add(Kind.VISITED, "us-a", 3, "eu/3");

        assertThat(report(new Traffic(100, 10_000, 0, 0))).contains("not delayed", "has missed the marker");
    }

    @Test
    void aCensusMissesTheConfirmedChildrenThatNoNodeHasReportedSinceItBegan() {
        add(Kind.STARTED, "eu-a", 1, "eu/1");
        add(Kind.STARTED, "eu-a", 1, "eu/2");
        add(Kind.RUNS, "eu-a", 0, "eu/1");
        List<String> expected = findings.beginCensus();
        add(Kind.RUNS, "eu-b", 0, "eu/2");

        assertThat(findings.missing(expected)).containsExactly("eu/1");
    }
}
