package dev.pando.proof.chaos.grants;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.pando.cli.Json;
import dev.pando.proof.chaos.grants.GrantsReport.Cycle;
import dev.pando.proof.chaos.grants.GrantsReport.Share;
import dev.pando.proof.chaos.grants.GrantsReport.Writes;
import dev.pando.proof.chaos.testbed.InjectedBug;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class GrantsReportTest {

    private static Cycle cycle(int number, GrantsFault fault, Optional<Double> next, List<String> faults) {
        return new Cycle(
                number,
                fault.id(),
                fault.id() + " 2",
                1_234,
                56,
                new Share(99, 100),
                new Share(0, 10),
                next,
                Optional.of(1_500.0),
                new Writes(500, 40, 38),
                faults.size(),
                faults);
    }

    private static GrantsReport report(Cycle... cycles) {
        return GrantsReport.of(42, InjectedBug.NONE, List.of(cycles), Map.of("register", Map.of("granted", 7L)), 60);
    }

    @Test
    void availabilityIsThatOfTheCuts() {
        GrantsReport report = report(
                cycle(1, GrantsFault.SPLIT, Optional.empty(), List.of()),
                cycle(2, GrantsFault.KILL_LEADER, Optional.of(600.0), List.of()));

        assertThat(report.majority()).isEqualTo(new Share(99, 100));
        assertThat(report.minority().percent()).contains(0.0);
        assertThat(report.next().median()).contains(600.0);
        assertThat(report.writes()).isEqualTo(new Writes(1_000, 80, 76));
        assertThat(report.isSound()).isTrue();
    }

    @Test
    void aViolationIsNamedWithItsSeedAndCycle() {
        GrantsReport report = report(cycle(3, GrantsFault.RING, Optional.empty(), List.of("1-1 has 2 owners")));

        assertThat(report.isSound()).isFalse();
        assertThat(report.faults()).containsExactly("seed 42, cycle 3 (ring 2): 1-1 has 2 owners");
    }

    @Test
    void itIsShownToPeopleAndToPrograms() throws Exception {
        GrantsReport report = report(cycle(1, GrantsFault.CUT_LEADER, Optional.empty(), List.of()));
        StringWriter out = new StringWriter();

        GrantsText.print(report, new PrintWriter(out, true));
        JsonNode json = Json.mapper().readTree(Json.mapper().writeValueAsString(report));

        assertThat(out.toString())
                .contains("cut-leader 2")
                .contains("register    7 granted")
                .contains("answered during cuts: 99.0 % with a majority, 0.0 % without")
                .contains("No violation.");
        assertThat(json.get("sound").asBoolean()).isTrue();
        assertThat(json.at("/majority/percent").asDouble()).isEqualTo(99);
        assertThat(json.at("/operations/register/granted").asInt()).isEqualTo(7);
    }
}
