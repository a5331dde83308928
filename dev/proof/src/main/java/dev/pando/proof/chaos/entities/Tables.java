package dev.pando.proof.chaos.entities;

import dev.pando.Pando;
import dev.pando.proof.chaos.entities.Answer.Status;
import dev.pando.proof.chaos.testbed.InjectedBug;
import dev.pando.proof.chaos.testbed.Program;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Set;
import javax.sql.DataSource;

/// The application's own tables, as a node uses them. [TableAudit] checks them.
record Tables(DataSource pool, InjectedBug bug) {

    /// `entries` has no key, so that a repeated write shows.
    private static final String SCHEMA = """
        select pg_advisory_xact_lock(0);
        create table if not exists balances (account int primary key, version int, cents bigint);
        create table if not exists entries (account int, version int, order_id bigint);
        create table if not exists vouchers (voucher bigint primary key, order_id bigint);
        create table if not exists payments (order_id bigint, account int);
        create table if not exists totals (id int primary key, cents bigint);
        """;

    private static final String SET_BALANCE = """
        insert into balances values (?, ?, ?)
        on conflict (account) do update set version = excluded.version, cents = excluded.cents
        """;

    private static final Set<String> LOCK_ERRORS = Set.of("55P03", "40P01");
    private static final int NETWORK_TIMEOUT_MILLIS = 10_000;
    private static final int LATE_COMMIT_ONE_IN = 100;

    /// Longer than a node's poller looks back in an ordinary pass.
    private static final Duration LATE_COMMIT_DELAY = Duration.ofSeconds(6);

    void create() throws SQLException {
        autoCommit(SCHEMA + EntitiesFaults.LOSE_ANSWERS);
    }

    /// Adds the writes for a change to the effects of the running handler.
    void record(Account account, Account.Receipt after) {
        write(account, SET_BALANCE, account.number(), after.version(), after.balance());
        write(account, "insert into entries values (?, ?, ?)", account.number(), after.version(), after.lastOrder());
    }

    /// Half of the accounts that write use statements, and half use code.
    private void write(Account account, String sql, Object... parameters) {
        if (bug == InjectedBug.WRITE_IN_HANDLER) {
            try {
                autoCommit(sql, parameters);
            } catch (SQLException e) {
                throw new IllegalStateException(e);
            }
        } else if (account.number() % 4 == 1) {
            account.effects().write(sql, parameters);
        } else {
            account.effects().write(connection -> execute(connection, sql, parameters));
        }
    }

    /// The amounts 2n and 2n + 1 lock the same two rows, in opposite orders. The holder of the second row needs the
    /// first one too, so a failed wait for it is a deadlock.
    static void addToBothTotals(Connection connection, int cents) throws SQLException {
        String add = "insert into totals values (?, ?) on conflict (id) do update set cents = totals.cents + ?";
        execute(connection, add + " returning pg_sleep(0.03)", cents, cents, cents);
        try {
            execute(connection, add, cents ^ 1, cents, cents);
        } catch (SQLException e) {
            if (LOCK_ERRORS.contains(String.valueOf(e.getSQLState()))) {
                Program.print(EntitiesNode.DEADLOCK);
            }
            throw e;
        }
    }

    /// Runs the transaction of a payment.
    Answer pay(Pando pando, Order order) throws InterruptedException {
        try (Connection connection = pool.getConnection()) {
            connection.setNetworkTimeout(Runnable::run, NETWORK_TIMEOUT_MILLIS);
            connection.setAutoCommit(false);
            var credit = new Account.Credit(order.id(), order.cents(), System.currentTimeMillis());
            pando.outbox(connection).send(new Account(order.account()), credit);
            if (bug == InjectedBug.SEND_EARLY) {
                connection.commit();
            }
            execute(connection, "insert into payments values (?, ?)", order.id(), order.account());
            if (order.type() == Order.Type.PAY_ROLLED_BACK) {
                connection.rollback();
                return Answer.failed(Status.REFUSED, "rolled back");
            }
            if (order.cents() % LATE_COMMIT_ONE_IN == 0) {
                Thread.sleep(LATE_COMMIT_DELAY);
            }
            connection.commit();
            return Answer.COMMITTED;
        } catch (SQLException e) {
            return Answer.failed(Status.UNKNOWN, e.toString());
        }
    }

    private void autoCommit(String sql, Object... parameters) throws SQLException {
        try (Connection connection = pool.getConnection()) {
            execute(connection, sql, parameters);
        }
    }

    private static void execute(Connection connection, String sql, Object... parameters) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int i = 0; i < parameters.length; i++) {
                statement.setObject(i + 1, parameters[i]);
            }
            statement.execute();
        }
    }
}
