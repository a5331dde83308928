package dev.pando.proof.chaos.donations;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.pando.cli.Json;
import dev.pando.proof.chaos.donations.Books.Finding;
import dev.pando.proof.chaos.donations.Books.Tally;
import dev.pando.proof.chaos.donations.Books.Wrong;
import dev.pando.proof.chaos.donations.DonationsReport.Cycle;
import dev.pando.proof.chaos.testbed.InjectedBug;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class DonationsReportTest {

    private static Cycle cycle(Optional<Double> again, String... faults) {
        return new Cycle(1, "kill", "kill 2", 4_000, again, new Tally(90, 2, 1, 5, 3), List.of(faults));
    }

    private static DonationsReport report(Cycle cycle, List<Finding> findings) {
        Books books = new Books(1, 3, _ -> new Gift(1, Gift.Kind.PLAIN, "EUR", new BigDecimal("1234.50")));
        books.note(new ClientLine.Tried(1, Errand.GIVE, 1, 201, Optional.of("EUR 1234.50"), false, 0, 0, 8_000_000));
        return DonationsReport.of(
                new DonationsScenario.Setting(42, 1, 500, 3, false, List.of(), InjectedBug.NONE, "OFF", _ -> {}),
                List.of(cycle),
                books,
                1,
                findings,
                List.of(),
                2);
    }

    private static String print(DonationsReport report) {
        StringWriter out = new StringWriter();
        DonationsText.print(report, new PrintWriter(out, true));
        return out.toString();
    }

    @Test
    void aSoundRunSaysWhatWasRecorded() {
        DonationsReport report = report(cycle(Optional.of(500.0)), List.of());

        assertThat(report.isSound()).isTrue();
        assertThat(report.delay().median()).contains(8.0);
        assertThat(report.again().median()).contains(500.0);
        assertThat(print(report))
                .contains("kill 2", "EUR 1234.50 in 1 donations", "seed 42, 1 donations sent, 1 in the ledger")
                .contains("The clients' books and the ledger agree.");
    }

    @Test
    void aServiceThatFailsAndBooksThatDisagreeAreWrong() {
        List<Finding> lost = Collections.nCopies(50, new Finding(Wrong.LOST, 7, "is lost"));
        DonationsReport report = report(cycle(Optional.empty(), "node2 has ended with exit code 1"), lost);

        assertThat(report.isSound()).isFalse();
        assertThat(report.wrong()).containsEntry("lost", 50L).containsEntry("service", 1L);
        assertThat(report.faults())
                .startsWith("fault 1 (kill 2): node2 has ended with exit code 1", "donation 7 is lost")
                .endsWith("and 30 more");
        assertThat(print(report)).contains("WRONG: {lost=50, service=1}");
    }

    @Test
    void programsReadTheSame() {
        JsonNode json = Json.mapper().valueToTree(report(cycle(Optional.of(500.0)), List.of()));

        assertThat(json.get("sound").asBoolean()).isTrue();
        assertThat(json.at("/totals/EUR/donations").asInt()).isOne();
        assertThat(json.at("/cycles/0/requests/unanswered").asInt()).isEqualTo(3);
    }
}
