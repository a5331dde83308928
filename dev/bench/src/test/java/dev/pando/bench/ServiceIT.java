package dev.pando.bench;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.bench.service.ServiceBench;
import dev.pando.bench.service.ServiceReport;
import dev.pando.donations.LedgerServer;
import dev.pando.tools.Tools;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Three nodes of the service in operating-system processes of their own.
@Tag("thorough")
class ServiceIT {

    @Test
    void whatIsConfirmedOverHttpIsInTheLedger() throws Exception {
        Tools.need(Files.isExecutable(Path.of("/usr/bin/wrk")), "this test needs wrk (Debian: apt-get install wrk)");
        Duration time = Duration.ofSeconds(2);
        try (LedgerServer ledger = LedgerServer.inMemory()) {
            // The second one meets the donations of the first.
            for (int run = 0; run < 2; run++) {
                ServiceReport report =
                        ServiceBench.run(ledger.config(), new ServiceBench.Load(12, time, time), _ -> {});

                assertThat(report.faults()).isEmpty();
                assertThat(report.answers().accepted()).isPositive();
                assertThat(report.answers().p99Millis())
                        .isGreaterThan(report.answers().medianMillis());
                assertThat(report.processorMicros()).isPositive();
            }
        }
    }
}
