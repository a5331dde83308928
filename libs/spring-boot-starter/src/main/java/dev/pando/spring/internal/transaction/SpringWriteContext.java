package dev.pando.spring.internal.transaction;

import dev.pando.Pando;
import dev.pando.SqlWork;
import dev.pando.entities.internal.base.WriteContext;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.core.Ordered;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.UnexpectedRollbackException;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionSynchronizationUtils;
import org.springframework.util.ClassUtils;
import org.springframework.util.function.SingletonSupplier;

/// Presents the transaction of a write to Spring as one that is in progress.
///
/// **Problem.** A transaction manager would take a connection from the application's pool, which the callers may have
/// exhausted. It would also commit, and notify listeners and caches, before Pando has checked its fencing token.
///
/// **Approach.** No manager begins this transaction. We bind the resources that a manager would, so the application's
/// managers find it and participate. The first half of Spring's commit runs after the code, and the second half once
/// Pando knows the outcome. The bindings end with the write's thread.
///
/// **Invariant.** Each `DataSource` and `EntityManagerFactory` bean is bound, either to the write's connection or to a
/// refusal. So Spring's data access never commits beside the write.
final class SpringWriteContext implements WriteContext {

    private static final boolean HAS_JPA = Stream.of(
                    "jakarta.persistence.EntityManagerFactory", "org.springframework.orm.jpa.EntityManagerHolder")
            .allMatch(name -> ClassUtils.isPresent(name, SpringWriteContext.class.getClassLoader()));

    private final Pando pando;
    private final ListableBeanFactory beans;
    private final SingletonSupplier<DataSources> sources;

    SpringWriteContext(Pando pando, ListableBeanFactory beans) {
        this.pando = pando;
        this.beans = beans;
        this.sources = SingletonSupplier.of(() -> new DataSources(pando));
    }

    @Override
    public void run(SqlWork code, Connection lent, boolean regional, Consumer<Completion> onCompletion)
            throws SQLException {
        RoutingGuard routing = RoutingGuard.of(Stream.concat(
                        Stream.of(sources.obtain().own(regional)),
                        singletons(beans, DataSource.class).values().stream())
                .filter(source -> sources.obtain().reaches(source, regional))
                .toList());
        Connection connection = routing.guard(lent);
        List<Participant> participants = bind(connection, regional, routing);
        TransactionSynchronizationManager.initSynchronization();
        TransactionSynchronizationManager.setActualTransactionActive(true);
        TransactionSynchronizationManager.registerSynchronization(new NoSuspension());
        try {
            try {
                code.run(connection);
                requireNoRollback(participants);
                TransactionSynchronizationUtils.triggerBeforeCommit(false);
            } finally {
                TransactionSynchronizationUtils.triggerBeforeCompletion();
            }
            participants.forEach(Participant::prepare);
            requireNoRollback(participants);
        } finally {
            List<TransactionSynchronization> listeners = TransactionSynchronizationManager.getSynchronizations();
            onCompletion.accept(outcome -> complete(participants, listeners, outcome));
        }
    }

    private List<Participant> bind(Connection connection, boolean regional, RoutingGuard routing) {
        Predicate<DataSource> joins = source -> sources.obtain().reaches(source, regional);
        List<Participant> participants = new ArrayList<>();
        // First, because a lazy factory runs SQL of its own when it is created.
        if (HAS_JPA) {
            participants.addAll(PersistenceUnits.bind(beans, joins, connection, routing));
        }
        var joined = new JdbcTransaction(() -> connection);
        participants.add(joined);
        singletons(beans, DataSource.class)
                .forEach((name, source) -> bindLayers(source, joins.test(source) ? joined : refusing(name)));
        bindLayers(pando.dataSource(), sources.obtain().isShared(regional) ? joined : refusing("pando.dataSource()"));
        return participants;
    }

    static <T> Map<String, T> singletons(ListableBeanFactory beans, Class<T> type) {
        return BeanFactoryUtils.beansOfTypeIncludingAncestors(beans, type, false, true);
    }

    private static void bindLayers(DataSource source, JdbcTransaction transaction) {
        for (DataSource layer : DataSources.layers(source)) {
            if (!TransactionSynchronizationManager.hasResource(layer)) {
                TransactionSynchronizationManager.bindResource(layer, transaction);
            }
        }
    }

    private static JdbcTransaction refusing(String name) {
        return new JdbcTransaction(() -> {
            throw new IllegalTransactionStateException("the DataSource '" + name
                    + "' cannot join a write, because it is not the one that stores this entity. Use it in an"
                    + " action, or see pando.data-source");
        });
    }

    private static void requireNoRollback(List<Participant> participants) {
        if (participants.stream().anyMatch(Participant::isRollbackOnly)) {
            throw new UnexpectedRollbackException(
                    "the transaction is marked as rollback-only, as after an exception of a @Transactional method");
        }
    }

    private static void complete(
            List<Participant> participants, List<TransactionSynchronization> listeners, Outcome outcome) {
        int status = switch (outcome) {
            case COMMITTED -> TransactionSynchronization.STATUS_COMMITTED;
            case ROLLED_BACK -> TransactionSynchronization.STATUS_ROLLED_BACK;
            case UNKNOWN -> TransactionSynchronization.STATUS_UNKNOWN;
        };
        try {
            participants.forEach(participant -> participant.complete(outcome == Outcome.COMMITTED));
            if (outcome == Outcome.COMMITTED) {
                TransactionSynchronizationUtils.invokeAfterCommit(listeners);
            }
        } finally {
            TransactionSynchronizationUtils.invokeAfterCompletion(listeners, status);
        }
    }

    private static final class JdbcTransaction extends ConnectionHolder implements Participant {

        JdbcTransaction(Supplier<Connection> connection) {
            super(connection::get);
            setTransactionActive(true);
            setSynchronizedWithTransaction(true);
        }
    }

    /// Every manager suspends the synchronizations before it leaves a transaction, or begins another one. That one
    /// would commit once for each attempt, and could wait for the write's own locks.
    private static final class NoSuspension implements TransactionSynchronization {

        @Override
        public int getOrder() {
            return Ordered.HIGHEST_PRECEDENCE;
        }

        @Override
        public void suspend() {
            throw new IllegalTransactionStateException(
                    "a write cannot suspend its transaction for REQUIRES_NEW, NOT_SUPPORTED or another kind of"
                            + " transaction manager. Use an action or a @TransactionalEventListener");
        }
    }
}
