package dev.pando.proof.chaos.donations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.proof.chaos.donations.Books.Finding;
import dev.pando.proof.chaos.testbed.InjectedBug;
import dev.pando.proof.chaos.testbed.Outcome;
import dev.pando.proof.chaos.testbed.Report;
import java.math.BigDecimal;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class DonationsScenarioTest {

    private static Report report(List<String> violations, List<Finding> findings) {
        Books books = new Books(1, 3, _ -> new Gift(1, Gift.Kind.PLAIN, "EUR", new BigDecimal("1234.50")));
        books.note(new ClientLine.Tried(1, Errand.GIVE, 1, 201, Optional.of("EUR 1234.50"), false, 0, 0, 8_000_000));
        var figures = new DonationsScenario.Figures(4_000, Optional.of(500.0), new Books.Tally(90, 2, 0, 1, 5, 3));
        Report report = new Report(42, InjectedBug.NONE);
        DonationsScenario.summarize(
                List.of(Outcome.of(1, DonationsFault.KILL, "kill 2", 3, figures, violations)), books, findings, report);
        return report;
    }

    @Test
    void aSoundRunReportsWhatWasRecorded() {
        Report report = report(List.of(), List.of());

        assertThat(report.json().at("/delay/median").asDouble()).isEqualTo(8);
        assertThat(report.json().at("/again/median").asDouble()).isEqualTo(500);
        assertThat(report.json().at("/cycles/0/requests/unanswered").asInt()).isEqualTo(3);
        assertThat(report.text()).contains("totals: EUR (donations 1, amount 1234.50)", "All checks passed.");
    }

    @Test
    void aRunInWhichNoKillHitAJournalIsNotSound() {
        assertThat(new SplitFaults.Coverage(0, 0, 3, 1, 9).violations())
                .singleElement()
                .asString()
                .startsWith("no node was killed while its journal held donations");
        assertThat(new SplitFaults.Coverage(1, 0, 0, 0, 0).violations()).isEmpty();
    }

    @Test
    void violationsAreCountedByKind() {
        Report report = report(
                List.of("node2 has ended"), Collections.nCopies(50, new Finding(Books.Wrong.LOST, 7, "is lost")));

        assertThat(report.isSound()).isFalse();
        assertThat(report.text())
                .contains("wrong: lost 50, service 1", "(kill 2): node2 has ended\n  donation 7 is lost")
                .endsWith("and 30 more");
    }
}
