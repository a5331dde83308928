package dev.pando.bench;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.bench.donations.DonationsBench;
import dev.pando.bench.donations.DonationsReport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Three nodes in operating-system processes of their own, with one ledger.
@Tag("thorough")
class DonationsIT {

    @Test
    void eachDonationIsRecordedOnceThroughAllNodesAndByPlainJdbc() throws Exception {
        DonationsReport report = DonationsBench.run(3_000, _ -> {});

        assertThat(report.faults()).isEmpty();
        assertThat(report.totals()).containsKeys("EUR", "USD");
        assertThat(report.heapMiB()).hasSize(3);
        assertThat(report.ratio()).isPositive();
        assertThat(report.ledgerBytes()).isGreaterThan(report.csvBytes());
    }
}
