package dev.pando.cli.demo;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pando.cli.UsageException;
import dev.pando.core.NodeName;
import dev.pando.core.Token;
import dev.pando.donations.Donation;
import dev.pando.donations.Entry;
import dev.pando.donations.Ledger;
import dev.pando.donations.LedgerServer;
import dev.pando.donations.SampleDonations;
import dev.pando.donations.Zakat;
import java.util.Iterator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class LedgerGuardTest {

    private final Iterator<Donation> donations = SampleDonations.stream(10).iterator();

    private void record(Ledger ledger, String source, String node) {
        Donation next = donations.next();
        ledger.record(new Entry(next, Zakat.of(next.amount()), source, node, "w", new Token(1, NodeName.of("a"), 1)));
    }

    @Test
    void theDemoRefusesALedgerWithDonationsThatItDidNotMake() {
        try (LedgerServer server = LedgerServer.inMemory();
                Ledger ledger = Ledger.open(server.config())) {
            record(ledger, "sample", "node1@localhost");
            record(ledger, "gifts", "node2@localhost");
            assertThatCode(() -> LedgerGuard.requireOnlyDemoDonations(ledger, "gifts"))
                    .doesNotThrowAnyException();

            record(ledger, "api", "node1@localhost");
            record(ledger, "gifts", "import");
            assertThatThrownBy(() -> LedgerGuard.requireOnlyDemoDonations(ledger, "gifts"))
                    .isInstanceOf(UsageException.class)
                    .hasMessageContainingAll("2 donations that this demo did not make", "--force");
            assertThatThrownBy(() -> LedgerGuard.requireOnlyDemoDonations(ledger, "sample"))
                    .hasMessageContaining("3 donations");
        }
    }
}
