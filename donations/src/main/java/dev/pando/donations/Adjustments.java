package dev.pando.donations;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.UnableToExecuteStatementException;
import org.joda.money.Money;

/// Records adjustments. Those of one donation are numbered from 1, and the numbers are unique: of two that are recorded
/// at the same time, one fails, looks again at what is left, and gets the next number.
record Adjustments(Handle handle) {

    private static final int TRIES_MAX = 100;
    private static final String SAVEPOINT = "adjustment";

    /// A donation before its next adjustment.
    private record Balance(Money left, int adjustments) {}

    Adjusting add(Adjustment adjustment) {
        for (int tries = 1; ; tries++) {
            Optional<Balance> balance = balance(adjustment.donationId());
            // Looked for last: a balance that is too low may be so because of this very adjustment.
            Optional<Adjustment> existing = find(adjustment.id());
            if (existing.isPresent()) {
                return new Adjusting.Duplicate(existing.get(), existing.get().equals(adjustment));
            }
            if (balance.isEmpty()) {
                return new Adjusting.NoDonation();
            }
            Money left = balance.get().left();
            if (!left.isSameCurrency(adjustment.amount()) || left.isLessThan(adjustment.amount())) {
                return new Adjusting.TooMuch(left);
            }
            // PostgreSQL gives up a transaction that had an error.
            boolean needsSavepoint = handle.isInTransaction();
            if (needsSavepoint) {
                handle.savepoint(SAVEPOINT);
            }
            try {
                insert(adjustment, balance.get().adjustments() + 1);
                return new Adjusting.Adjusted(left.minus(adjustment.amount()));
            } catch (UnableToExecuteStatementException e) {
                if (tries == TRIES_MAX || !LedgerException.isUniqueViolation(e)) {
                    throw e;
                }
                if (needsSavepoint) {
                    handle.rollbackToSavepoint(SAVEPOINT);
                }
            }
        }
    }

    private Optional<Adjustment> find(String id) {
        return handle.createQuery("select * from adjustment where id = :id")
                .bind("id", id)
                .map((row, _) -> adjustment(row))
                .findFirst();
    }

    /// Those of a donation, in the order in which they were recorded.
    List<Adjustment> of(String donationId) {
        return handle.createQuery("select * from adjustment where donation_id = :id order by nr")
                .bind("id", donationId)
                .map((row, _) -> adjustment(row))
                .list();
    }

    private static Adjustment adjustment(ResultSet row) throws SQLException {
        return new Adjustment(
                row.getString("id"),
                row.getString("donation_id"),
                LedgerRows.money(row, "amount"),
                row.getString("reason"));
    }

    private Optional<Balance> balance(String donationId) {
        return handle.createQuery("""
            select d.currency, d.amount - coalesce(sum(a.amount), 0) as balance, count(a.id) as adjustments
            from donation d left join adjustment a on a.donation_id = d.id
            where d.id = :id group by d.id, d.currency, d.amount
            """)
                .bind("id", donationId)
                .map((row, _) -> new Balance(LedgerRows.money(row, "balance"), row.getInt("adjustments")))
                .findFirst();
    }

    private void insert(Adjustment adjustment, int number) {
        handle.createUpdate("""
            insert into adjustment (id, donation_id, nr, amount, reason, currency, region, source)
            select :id, id, :nr, :amount, :reason, currency, region, source from donation where id = :donationId
            """)
                .bind("id", adjustment.id())
                .bind("donationId", adjustment.donationId())
                .bind("nr", number)
                .bind("amount", adjustment.amount().getAmount())
                .bind("reason", adjustment.reason())
                .execute();
    }
}
