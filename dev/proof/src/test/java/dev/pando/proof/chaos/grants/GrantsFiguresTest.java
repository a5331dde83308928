package dev.pando.proof.chaos.grants;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.proof.chaos.grants.GrantsFigures.Share;
import dev.pando.proof.chaos.grants.GrantsFigures.Writes;
import dev.pando.proof.chaos.testbed.InjectedBug;
import dev.pando.proof.chaos.testbed.Outcome;
import dev.pando.proof.chaos.testbed.Report;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class GrantsFiguresTest {

    private static Outcome<GrantsFigures> cycle(GrantsFault fault, Optional<Double> next) {
        var figures =
                new GrantsFigures(1_234, 56, new Share(99, 100), new Share(0, 10), next, next, new Writes(500, 40, 38));
        return Outcome.of(1, fault, fault.id(), 5, figures, List.of());
    }

    @Test
    void availabilityCountsOnlyPartitions() {
        Report report = new Report(42, InjectedBug.NONE);

        GrantsFigures.summarize(
                List.of(cycle(GrantsFault.SPLIT, Optional.empty()), cycle(GrantsFault.KILL_LEADER, Optional.of(600.0))),
                report);

        assertThat(report.json().at("/next/median").asDouble()).isEqualTo(600);
        assertThat(report.text())
                .contains(
                        "majority: answered 99, asked 100, percent 99.0",
                        "minority: answered 0, asked 10, percent 0.0",
                        "writes: all 1000, late 80, refused 76");
    }
}
