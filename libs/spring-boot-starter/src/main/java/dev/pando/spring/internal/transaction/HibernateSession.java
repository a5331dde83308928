package dev.pando.spring.internal.transaction;

import jakarta.persistence.CacheRetrieveMode;
import jakarta.persistence.CacheStoreMode;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.PersistenceUnitTransactionType;
import jakarta.transaction.Status;
import java.sql.Connection;
import org.hibernate.SessionFactory;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.engine.spi.SessionImplementor;
import org.hibernate.resource.transaction.spi.SynchronizationRegistryImplementor;

/// A session on the connection of a write, for which JPA has no API. Pando commits, so this class makes the callbacks
/// that Hibernate's transaction coordinator would make around its own commit. Loaded only if Hibernate is present.
final class HibernateSession implements Participant {

    private final SessionImplementor session;
    private final SynchronizationRegistryImplementor synchronizations;

    HibernateSession(EntityManagerFactory factory, Connection connection) {
        session = factory.unwrap(SessionFactory.class)
                .withOptions()
                .connection(connection)
                .openSession()
                .unwrap(SessionImplementor.class);
        // The session only invalidates the second-level cache, because it does not know which rows the request's
        // earlier writes have changed.
        session.setProperty("jakarta.persistence.cache.retrieveMode", CacheRetrieveMode.BYPASS);
        session.setProperty("jakarta.persistence.cache.storeMode", CacheStoreMode.BYPASS);
        session.getTransaction().begin();
        synchronizations = (SynchronizationRegistryImplementor)
                session.getTransactionCoordinator().getLocalSynchronizations();
    }

    static boolean supports(EntityManagerFactory factory) {
        return factory instanceof SessionFactoryImplementor hibernate
                && factory.getTransactionType() == PersistenceUnitTransactionType.RESOURCE_LOCAL
                && !hibernate.getSessionFactoryOptions().isMultiTenancyEnabled();
    }

    EntityManager entityManager() {
        return session;
    }

    @Override
    public boolean isRollbackOnly() {
        return session.getTransaction().getRollbackOnly();
    }

    /// Flushes, checks optimistic locks, and lets extensions such as Envers write their rows.
    @Override
    public void prepare() {
        session.beforeTransactionCompletion();
        synchronizations.notifySynchronizationsBeforeTransactionCompletion();
    }

    @Override
    public void complete(boolean committed) {
        try (session) {
            // Otherwise the close would wait for the end of Hibernate's transaction.
            session.getTransaction().setRollbackOnly();
            synchronizations.notifySynchronizationsAfterTransactionCompletion(
                    committed ? Status.STATUS_COMMITTED : Status.STATUS_UNKNOWN);
            session.afterTransactionCompletion(committed, false);
        }
    }
}
