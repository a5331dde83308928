package dev.pando.cli.imports;

import dev.pando.cli.ledger.OpenLedger;
import dev.pando.donations.Donation;
import dev.pando.donations.DonationQuery;
import dev.pando.donations.GroupTotal;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.joda.money.Money;

/// Reads a ledger for `pando totals` and `pando export`, directly or through a running service.
interface LedgerReader extends AutoCloseable {

    /// A donation as an export shows it.
    record Row(Donation donation, Money zakat, String source) {}

    List<GroupTotal> totals() throws InterruptedException;

    /// Passes on each donation that the query finds, and holds one page in memory at a time.
    void forEach(DonationQuery query, Consumer<Row> action) throws InterruptedException;

    @Override
    void close();

    /// Reads the database.
    record Direct(OpenLedger open) implements LedgerReader {

        @Override
        public List<GroupTotal> totals() {
            return open.ledger().totals();
        }

        @Override
        public void forEach(DonationQuery query, Consumer<Row> action) {
            try (Stream<Row> rows = open.ledger()
                    .entries(query)
                    .map(entry -> new Row(entry.donation(), entry.zakat(), entry.source()))) {
                rows.forEach(action);
            }
        }

        @Override
        public void close() {
            open.close();
        }
    }
}
