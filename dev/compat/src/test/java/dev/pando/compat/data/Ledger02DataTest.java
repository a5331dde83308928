package dev.pando.compat.data;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.core.Token;
import dev.pando.donations.Adjusting;
import dev.pando.donations.Adjustment;
import dev.pando.donations.Donation;
import dev.pando.donations.DonationQuery;
import dev.pando.donations.Donor;
import dev.pando.donations.Entry;
import dev.pando.donations.GroupTotal;
import dev.pando.donations.Ledger;
import dev.pando.donations.LedgerConfig;
import dev.pando.donations.LedgerServer;
import dev.pando.donations.Recording;
import dev.pando.postgres.PostgresServer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.joda.money.Money;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The ledger that `pando serve` of release 0.2 has left: 24 donations, a refund and an erased donor.
final class Ledger02DataTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String REFUNDED = "api-cb67903a62d3d4d64e5c0a3b477e5223";

    @TempDir
    private Path folder;

    @Test
    void opensWholeOnH2() throws Exception {
        try (LedgerServer server = LedgerServer.at(StoredData.copy("00ae678/ledger", folder.resolve("ledger")))) {
            check(server.config());
        }
    }

    @Test
    @Tag("slow")
    void opensWholeOnPostgres() throws Exception {
        String url = StoredData.restore("00ae678/ledger.postgresql.sql");
        LedgerConfig config = LedgerConfig.of(url, PostgresServer.USER, "");
        Ledger.migrate(config);
        check(config);
    }

    static void check(LedgerConfig config) {
        try (Ledger ledger = Ledger.open(config.timeout(TIMEOUT))) {
            List<Entry> entries = ledger.entries(DonationQuery.all()).toList();
            assertThat(entries).hasSize(24);
            assertThat(entries)
                    .filteredOn(entry -> entry.donation().donor().equals(Donor.ERASED))
                    .hasSize(4);
            Entry refunded = ledger.find(REFUNDED).orElseThrow();
            assertThat(refunded.donation()).isEqualTo(donation(REFUNDED));
            List<Adjustment> refunds = ledger.adjustments(REFUNDED);
            assertThat(refunds).extracting(Adjustment::amount).containsExactly(Money.parse("EUR 5.00"));

            assertThat(entries)
                    .allSatisfy(
                            entry -> assertThat(ledger.record(entry)).isEqualTo(new Recording.Duplicate(entry, true)));
            assertThat(ledger.adjust(refunds.getFirst())).isInstanceOf(Adjusting.Duplicate.class);
            assertThat(ledger.totals())
                    .containsExactlyInAnyOrder(
                            total("EUR", "eu-west", "api", 20, "220.00", "5.50", "5.00"),
                            total("GBP", "eu-west", "examples", 1, "1000.50", "25.01", "0"),
                            total("JPY", "ap-southeast", "examples", 2, "2000", "50", "0"),
                            total("KWD", "me-central", "examples", 1, "12.500", "0.312", "0"));

            Token token = refunded.token();
            assertThat(ledger.record(new Entry(donation("later"), refunded.zakat(), "api", "two", "worker", token)))
                    .isEqualTo(new Recording.Recorded());
            assertThat(ledger.totals()).contains(total("EUR", "eu-west", "api", 21, "240.50", "6.01", "5.00"));

            checkErasure(ledger);
        }
    }

    /// An erasure replaces the id that release 0.2 has made of a name, and the imported row is still known.
    private static void checkErasure(Ledger ledger) {
        Entry imported =
                ledger.find("examples:f79ed3f6f99afe5d5c574ce1a3c4b12f.1").orElseThrow();
        List<GroupTotal> totals = ledger.totals();

        assertThat(ledger.erase(imported.donation().donor().name())).isEqualTo(1);

        assertThat(ledger.find(imported.donation().id())).isEmpty();
        assertThat(ledger.record(imported)).isInstanceOf(Recording.Duplicate.class);
        assertThat(ledger.totals()).isEqualTo(totals);
    }

    private static Donation donation(String id) {
        return new Donation(
                id, new Donor("Donor 0"), Money.parse("EUR 20.50"), "eu-west", Instant.parse("2026-03-15T10:00:00Z"));
    }

    static GroupTotal total(
            String currency, String region, String source, long count, String amount, String zakat, String refunded) {
        return new GroupTotal(
                currency,
                region,
                source,
                count,
                Money.parse(currency + " " + amount),
                Money.parse(currency + " " + zakat),
                Money.parse(currency + " " + refunded));
    }
}
