package dev.pando.bench.donations;

import dev.pando.donations.Donation;
import dev.pando.donations.LedgerConfig;
import dev.pando.donations.Zakat;
import dev.pando.sql.SqliteDatabase;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/// The baseline without Pando: batch inserts on several connections.
final class PlainRecording {

    private static final int BATCH = 1_000;

    private static final String INSERT = """
        insert into donation
          (id, donor, amount, currency, zakat, region, donated_at, source, node, worker, token)
        values
          (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)
        """;

    private final LedgerConfig ledger;
    private final Iterator<Donation> rows;

    private PlainRecording(LedgerConfig ledger, Iterator<Donation> rows) {
        this.ledger = ledger;
        this.rows = rows;
    }

    /// Writes rows into the table of a migrated ledger.
    static void run(LedgerConfig ledger, Iterator<Donation> rows, int connections) throws InterruptedException {
        var recording = new PlainRecording(ledger, rows);
        try (ExecutorService threads = Executors.newFixedThreadPool(connections)) {
            List<Future<Boolean>> writers = new ArrayList<>();
            for (int i = 0; i < connections; i++) {
                writers.add(threads.submit(recording::write));
            }
            for (Future<Boolean> writer : writers) {
                writer.get();
            }
        } catch (ExecutionException e) {
            throw new IllegalStateException("plain JDBC failed: " + e.getCause(), e);
        }
    }

    private synchronized List<Donation> next() {
        List<Donation> batch = new ArrayList<>(BATCH);
        while (batch.size() < BATCH && rows.hasNext()) {
            batch.add(rows.next());
        }
        return batch;
    }

    private boolean write() throws SQLException {
        try (Connection connection = DriverManager.getConnection(ledger.url(), ledger.user(), ledger.password());
                PreparedStatement insert = connection.prepareStatement(INSERT)) {
            connection.setAutoCommit(false);
            for (List<Donation> batch = next(); !batch.isEmpty(); batch = next()) {
                if (ledger.sqliteFile().isPresent()) {
                    SqliteDatabase.beginWrite(connection, Duration.ofMinutes(1));
                }
                for (Donation row : batch) {
                    bind(insert, row);
                    insert.addBatch();
                }
                insert.executeBatch();
                connection.commit();
            }
            return true;
        }
    }

    private void bind(PreparedStatement insert, Donation row) throws SQLException {
        insert.setString(1, row.id());
        insert.setString(2, row.donor().name());
        insert.setBigDecimal(3, row.amount().getAmount());
        insert.setString(4, row.amount().getCurrencyUnit().getCode());
        insert.setBigDecimal(5, Zakat.of(row.amount()).getAmount());
        insert.setString(6, row.region());
        insert.setObject(
                7,
                ledger.sqliteFile().isPresent()
                        ? ChronoUnit.MICROS.between(Instant.EPOCH, row.time())
                        : OffsetDateTime.ofInstant(row.time(), ZoneOffset.UTC));
        insert.setString(8, DonationsBench.SOURCE);
        // As long as those of the cluster's rows.
        insert.setString(9, "node0");
        insert.setString(10, "<node0.mjh2k3f8.1000000>");
        insert.setString(11, "019b473f5c9d0000/node0/mjh2k3f8");
    }
}
