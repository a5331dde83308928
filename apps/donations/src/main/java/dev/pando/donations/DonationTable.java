package dev.pando.donations;

import dev.pando.core.Token;
import dev.pando.sql.Admission;
import dev.pando.sql.FencedTable;
import dev.pando.sql.TokenFence;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/// Writes the ledger's donations. The table's key decides which donation is recorded.
record DonationTable(TokenFence fence, GroupTotals totals) implements FencedTable<Entry, Recording> {

    private static final String INSERT = """
        insert into donation
          (id, donor, amount, currency, zakat, region, donated_at, source, node, worker, token, counted)
        values
          (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)
        """;

    DonationTable(TokenFence fence) {
        this(fence, new GroupTotals());
    }

    @Override
    public String key(Entry entry) {
        return entry.donation().id();
    }

    @Override
    public Token token(Entry entry) {
        return entry.token();
    }

    /// What is in the table is a duplicate to every worker, so that trying again is harmless to a former one too.
    @Override
    public Map<String, Recording> known(Connection connection, List<Entry> entries, boolean again) throws SQLException {
        SortedMap<String, Entry> sought = new TreeMap<>();
        entries.forEach(entry -> sought.put(key(entry), entry));
        SortedMap<String, Recording> known = new TreeMap<>();
        // The order selects the primary key. For a table that it takes for empty, PostgreSQL would as soon read all of
        // donation_group, which ends with the id.
        LedgerDialect dialect = LedgerDialect.of(connection);
        try (PreparedStatement select = connection.prepareStatement(
                "select * from donation where " + dialect.isAnyOf("id", sought.size()) + " order by id")) {
            dialect.setTexts(select, 1, sought.keySet());
            try (ResultSet row = select.executeQuery()) {
                while (row.next()) {
                    Entry existing = LedgerRows.entry(row);
                    Entry entry = sought.get(key(existing));
                    if (entry != null) {
                        known.put(key(entry), known(existing, entry, again));
                    }
                }
            }
        }
        return known;
    }

    private static Recording known(Entry existing, Entry entry, boolean again) {
        return again && existing.equals(entry)
                ? new Recording.Recorded()
                : new Recording.Duplicate(existing, isSame(existing.donation(), entry.donation()));
    }

    /// The donor of an erased row could be anybody.
    static boolean isSame(Donation existing, Donation other) {
        Donor donor = existing.donor().equals(Donor.ERASED) ? Donor.ERASED : other.donor();
        return existing.equals(new Donation(other.id(), donor, other.amount(), other.region(), other.time()));
    }

    /// The totals come first, so that a transaction waits for their locks before it inserts. With each commit H2
    /// writes the pages that other transactions have changed, too, and would write those twice.
    @Override
    public List<Recording> write(Connection connection, List<Entry> entries) throws SQLException {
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
        return Collections.nCopies(entries.size(), new Recording.Recorded());
    }

    @Override
    public void probe(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.executeUpdate("insert into donation (id) select id from donation where 1 = 0");
            statement.executeUpdate("update donation_total set donations = donations where 1 = 0");
            statement.executeUpdate("update donation_slot set donations = donations where 1 = 0");
        }
    }

    @Override
    public Recording refused(Entry entry, Admission.Refused refusal) {
        return new Recording.Refused(refusal.token(), refusal.highest());
    }
}
