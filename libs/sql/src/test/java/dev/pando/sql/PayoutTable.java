package dev.pando.sql;

import dev.pando.core.Token;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;

/// A table in which each key is written once.
///
/// @param overtaken how many more times another node writes a row first that a write needs
record PayoutTable(TokenFence fence, AtomicInteger overtaken) implements FencedTable<PayoutTable.Payout, String> {

    static final String CREATE = "create table payout (id varchar(20) primary key check (length(id) <= 20),"
            + " cents bigint check (cents > 0),"
            + " payer varchar(20) not null)";

    /// Writing what this payer pays ends with an error of the JVM.
    static final String BROKEN = "broken";

    record Payout(String id, Token token, long cents, String payer) {}

    PayoutTable(TokenFence fence) {
        this(fence, new AtomicInteger());
    }

    @Override
    public String key(Payout payout) {
        return payout.id();
    }

    @Override
    public Token token(Payout payout) {
        return payout.token();
    }

    @Override
    public Map<String, String> known(Connection connection, List<Payout> payouts, boolean again) throws SQLException {
        Map<String, String> known = new TreeMap<>();
        try (PreparedStatement select = connection.prepareStatement("select payer from payout where id = ?")) {
            for (Payout payout : payouts) {
                select.setString(1, payout.id());
                ResultSet row = select.executeQuery();
                if (row.next()) {
                    boolean own = again && row.getString(1).equals(payout.payer());
                    known.put(payout.id(), own ? "paid" : "paid by " + row.getString(1));
                }
            }
        }
        return known;
    }

    @Override
    public List<String> write(Connection connection, List<Payout> payouts) throws SQLException {
        if (overtaken.getAndUpdate(times -> Math.max(0, times - 1)) > 0) {
            throw new SQLException("as the test wants it", "23505");
        }
        try (PreparedStatement insert = connection.prepareStatement("insert into payout values (?, ?, ?)")) {
            for (Payout payout : payouts) {
                if (payout.payer().equals(BROKEN)) {
                    throw new StackOverflowError("as the test wants it");
                }
                insert.setString(1, payout.id());
                insert.setLong(2, payout.cents());
                insert.setString(3, payout.payer());
                insert.addBatch();
            }
            insert.executeBatch();
        }
        return Collections.nCopies(payouts.size(), "paid");
    }

    @Override
    public String refused(Payout payout, Admission.Refused refusal) {
        return "refused after " + refusal.highest();
    }
}
