package dev.pando.donations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.core.Node;
import dev.pando.core.Resources;
import dev.pando.donations.service.LedgerCheck;
import dev.pando.tools.Poll;
import java.nio.file.Files;
import java.sql.DriverManager;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
final class BusyLedgerTest {

    @Test
    void aLockedSqliteFileIsNoOutageButADeletedOneIs() throws Exception {
        try (var server = LedgerServer.temporary();
                var ledger = Ledger.open(server.config().timeout(Duration.ofMillis(250)));
                Node node = Node.start("alpha", DonationProtocols.all(), Resources.of(ledger))) {
            try (var other = DriverManager.getConnection(server.config().url());
                    var lock = other.createStatement()) {
                lock.execute("begin immediate");
                Poll.until(
                        "the writer's lock timeout",
                        Duration.ofMinutes(1),
                        () -> ledger.isCutOff() || ledger.outageCause().isPresent());

                assertThat(new LedgerCheck(ledger).problem()).isEmpty();
                assertThat(LedgerWatchdog.isCutOff(node)).isFalse();
            }
            Poll.until(ledger::isAvailable);

            Files.delete(server.config().sqliteFile().orElseThrow());
            Poll.until(() -> LedgerWatchdog.isCutOff(node));
        }
    }
}
