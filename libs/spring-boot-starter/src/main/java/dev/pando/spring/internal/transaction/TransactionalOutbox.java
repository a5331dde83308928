package dev.pando.spring.internal.transaction;

import dev.pando.Ask;
import dev.pando.Entity;
import dev.pando.Outbox;
import dev.pando.Pando;
import dev.pando.RegionalEntity;
import dev.pando.entities.internal.client.ConnectionOutbox;
import dev.pando.entities.internal.turn.RequestWrites;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import javax.sql.DataSource;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.TransactionSystemException;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.function.SingletonSupplier;

/// The [Outbox] bean. Each transaction gets an outbox of its own, which keeps its messages in order.
final class TransactionalOutbox implements Outbox {

    /// Binds an outbox to the thread. An inner transaction has another holder, and so another outbox.
    private record Key(Pando pando, ConnectionHolder transaction) {}

    private final Pando pando;
    private final SingletonSupplier<DataSources> sources;

    TransactionalOutbox(Pando pando) {
        this.pando = pando;
        this.sources = SingletonSupplier.of(() -> new DataSources(pando));
    }

    @Override
    public <E extends Entity<?, ?>> void send(E receiver, Ask<E, ?> message) {
        ConnectionHolder transaction = currentTransaction(receiver instanceof RegionalEntity)
                .orElseThrow(() -> new IllegalTransactionStateException(
                        "the Outbox needs an open JDBC or JPA transaction that is not read-only. Call it from"
                                + " a @Transactional method, or use pando.call"));
        var key = new Key(pando, transaction);
        Outbox outbox = TransactionSynchronizationManager.getResource(key) instanceof Outbox bound ? bound : bind(key);
        outbox.send(receiver, message);
    }

    /// Prefers one on the receiver's data source. For any other, the store checks that it reaches the same database.
    private Optional<ConnectionHolder> currentTransaction(boolean regional) {
        DataSources own = sources.obtain();
        // A listener that runs after the commit still has the connection, but no synchronization.
        if (!TransactionSynchronizationManager.isSynchronizationActive()
                || !TransactionSynchronizationManager.isActualTransactionActive()
                || TransactionSynchronizationManager.isCurrentTransactionReadOnly()) {
            return Optional.empty();
        }
        Optional<ConnectionHolder> other = Optional.empty();
        for (var resource : TransactionSynchronizationManager.getResourceMap().entrySet()) {
            if (resource.getKey() instanceof DataSource source
                    && resource.getValue() instanceof ConnectionHolder holder
                    && isTransactional(source, holder)) {
                if (own.reaches(source, regional)) {
                    return Optional.of(holder);
                }
                other = Optional.of(holder);
            }
        }
        return other;
    }

    /// Spring also binds a connection that was merely used during another resource's transaction, and never commits
    /// it. It marks that one as synchronized, unlike the connection of a JPA transaction.
    private static boolean isTransactional(DataSource source, ConnectionHolder holder) {
        return !holder.isSynchronizedWithTransaction() || new JdbcProbe(source).hasTransaction();
    }

    private static Outbox bind(Key key) {
        var outbox = new Bound(key);
        TransactionSynchronizationManager.bindResource(key, outbox);
        TransactionSynchronizationManager.registerSynchronization(outbox);
        return outbox;
    }

    /// The outbox of one transaction.
    private static final class Bound implements Outbox, TransactionSynchronization {

        private final Key key;
        private final Connection connection;
        private final ConnectionOutbox outbox;

        /// Whether a message was sent after the last callback before the commit. Spring does not show whether it has
        /// committed, and a message from `afterCommit` begins a transaction that the pool would roll back.
        private boolean mayBeUncommitted;

        Bound(Key key) {
            this.key = key;
            this.connection = key.transaction().getConnection();
            this.outbox = key.pando().runtime().outbox(connection);
        }

        @Override
        public <E extends Entity<?, ?>> void send(E receiver, Ask<E, ?> message) {
            outbox.send(receiver, message);
            mayBeUncommitted = !RequestWrites.isRunning();
        }

        @Override
        public void beforeCompletion() {
            mayBeUncommitted = false;
        }

        @Override
        public void afterCompletion(int status) {
            TransactionSynchronizationManager.unbindResourceIfPossible(key);
            if (status == STATUS_COMMITTED) {
                commitLateMessages();
                outbox.wakeReceivers();
            }
        }

        /// Spring logs the exception as an error.
        private void commitLateMessages() {
            try {
                if (mayBeUncommitted && !connection.getAutoCommit()) {
                    // After a failed statement, PostgreSQL would turn the commit into a silent rollback.
                    try (var probe = connection.createStatement()) {
                        probe.execute("select 1");
                    }
                    connection.commit();
                }
            } catch (SQLException e) {
                throw new TransactionSystemException(
                        "messages that were sent to the Outbox after the commit may be lost. Send them before it", e);
            }
        }
    }

    /// Only a manager can ask whether a bound connection is in a transaction.
    private static final class JdbcProbe extends DataSourceTransactionManager {

        private static final long serialVersionUID = 1;

        JdbcProbe(DataSource source) {
            super(source);
        }

        boolean hasTransaction() {
            return isExistingTransaction(doGetTransaction());
        }
    }
}
