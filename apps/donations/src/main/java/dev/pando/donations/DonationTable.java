package dev.pando.donations;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/// Reads and writes the table `donation`, with its totals. The table's key decides which donation is recorded.
final class DonationTable {

    private static final String INSERT = """
        insert into donation
          (id, donor, amount, currency, zakat, region, donated_at, source, node, worker, token, counted)
        values
          (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)
        """;

    /// They need the locks and privileges of [#write], and change no row.
    static final List<String> PROBES = List.of(
            "insert into donation (id) select id from donation where 1 = 0",
            "update donation_total set donations = donations where 1 = 0",
            "update donation_slot set donations = donations where 1 = 0");

    private final GroupTotals totals = new GroupTotals();

    /// The rows of some ids, in one statement.
    SortedMap<String, Entry> rows(Connection connection, List<String> ids) throws SQLException {
        SortedMap<String, Entry> rows = new TreeMap<>();
        // The order selects the primary key. For a table that it takes for empty, PostgreSQL would as soon read all of
        // donation_group, which ends with the id.
        LedgerDialect dialect = LedgerDialect.of(connection);
        try (PreparedStatement select = connection.prepareStatement(
                "select * from donation where " + dialect.isAnyOf("id", ids.size()) + " order by id")) {
            dialect.setTexts(select, 1, ids);
            try (ResultSet row = select.executeQuery()) {
                while (row.next()) {
                    Entry existing = LedgerRows.entry(row);
                    rows.put(existing.donation().id(), existing);
                }
            }
        }
        return rows;
    }

    /// The donor of an erased row could be anybody.
    static boolean isSame(Donation existing, Donation other) {
        Donor donor = existing.donor().equals(Donor.ERASED) ? Donor.ERASED : other.donor();
        return existing.equals(new Donation(other.id(), donor, other.amount(), other.region(), other.time()));
    }

    /// The totals come first, so that a transaction waits for their locks before it inserts. With each commit H2
    /// writes the pages that other transactions have changed, too, and would write those twice.
    void write(Connection connection, List<Entry> entries) throws SQLException {
        Predicate<Entry> isCounted = totals.add(connection, entries);
        var slots = new SlotChanges();
        entries.stream().filter(isCounted).forEach(entry -> slots.add(entry, Sum.of(entry)));
        slots.write(connection);
        LedgerDialect dialect = LedgerDialect.of(connection);
        try (PreparedStatement insert = connection.prepareStatement(INSERT)) {
            for (Entry entry : entries) {
                Donation donation = entry.donation();
                insert.setString(1, donation.id());
                insert.setString(2, donation.donor().name());
                insert.setBigDecimal(3, donation.amount().getAmount());
                insert.setString(4, donation.amount().getCurrencyUnit().getCode());
                insert.setBigDecimal(5, entry.zakat().getAmount());
                insert.setString(6, donation.region());
                insert.setObject(7, dialect.time(donation.time()));
                insert.setString(8, entry.source());
                insert.setString(9, entry.node());
                insert.setString(10, entry.worker());
                insert.setString(11, entry.token().toString());
                insert.setBoolean(12, isCounted.test(entry));
                insert.addBatch();
            }
            insert.executeBatch();
        }
    }
}
