package dev.pando.compat.data;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.core.Node;
import dev.pando.core.Resources;
import dev.pando.core.Strategy;
import dev.pando.core.Supervisor;
import dev.pando.core.Token;
import dev.pando.donations.DonationImport;
import dev.pando.donations.DonationProtocols;
import dev.pando.donations.DonationRouter;
import dev.pando.donations.Entry;
import dev.pando.donations.Ledger;
import dev.pando.donations.LedgerConfig;
import dev.pando.donations.LedgerReport;
import dev.pando.donations.LedgerServer;
import dev.pando.donations.SampleDonations;
import dev.pando.donations.Workers;
import dev.pando.sql.Admission;
import dev.pando.sql.TokenFence;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.joda.money.Money;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The ledger of 300 donations that the demonstration of release 0.1 has left.
final class Ledger01DataTest {

    private static final int DONATIONS = 300;
    private static final String SOURCE = "sample";
    private static final Duration LIMIT = Duration.ofSeconds(60);

    private static LedgerServer server;
    private static Ledger ledger;

    @BeforeAll
    static void open(@TempDir Path folder) throws IOException {
        server = LedgerServer.at(StoredData.copy("f25e999/ledger", folder.resolve("ledger")));
        ledger = Ledger.open(server.config().timeout(LIMIT));
    }

    @AfterAll
    static void close() {
        ledger.close();
        server.close();
    }

    @Test
    void hasEachDonationAndSum() {
        LedgerReport report = ledger.report(SOURCE);

        assertThat(report.rows()).isEqualTo(DONATIONS);
        assertThat(report.doubled()).isEmpty();
        assertThat(report.totals())
                .hasSize(9)
                .anySatisfy(total -> isTotal(total, 46, "EUR 8122.24"))
                .anySatisfy(total -> isTotal(total, 44, "KWD 2916.264"));
        assertThat(SampleDonations.stream(DONATIONS))
                .allSatisfy(donation -> assertThat(ledger.find(donation.id()))
                        .map(Entry::donation)
                        .contains(donation));
    }

    private static void isTotal(LedgerReport.Total total, long rows, String amount) {
        assertThat(total.rows()).isEqualTo(rows);
        assertThat(total.amount()).isEqualTo(Money.parse(amount));
    }

    @Test
    void refusesTheSameDonationsAndTakesNewOnes() throws InterruptedException {
        try (Node node = Node.start("alpha", DonationProtocols.all(), Resources.of(ledger))) {
            Workers workers = Workers.local(node);
            node.start(
                    Supervisor.of(Strategy.ONE_FOR_ONE, workers.childSpec(), new DonationRouter(workers).childSpec()));
            DonationImport donations = new DonationImport(node, () -> List.of(node.name()), LIMIT);

            DonationImport.Progress progress =
                    donations.run(SampleDonations.stream(DONATIONS + 1).iterator(), "later");

            assertThat(progress.done()).isEqualTo(DONATIONS + 1);
            assertThat(progress.failed()).isZero();
            assertThat(progress.different()).isZero();
            assertThat(ledger.report("later").rows()).isEqualTo(1);
        }
    }

    @Test
    void keepsFormerHoldersOut() throws SQLException {
        LedgerConfig config = server.config();
        Entry entry = ledger.find("sample-000001").orElseThrow();
        Token token = entry.token();
        Token former = new Token(token.stamp() - 1, token.node(), token.incarnation());
        Token next = new Token(token.stamp() + 1, token.node(), token.incarnation());
        TokenFence fence = TokenFence.in("token_fence");

        try (Connection connection = DriverManager.getConnection(config.url(), config.user(), config.password())) {
            connection.setAutoCommit(false);
            assertThat(fence.admit(connection, entry.donation().id(), former))
                    .isEqualTo(new Admission.Refused(entry.donation().id(), former, token));
            assertThat(fence.admit(connection, entry.donation().id(), next)).isEqualTo(new Admission.Admitted());
            connection.rollback();
        }
    }
}
