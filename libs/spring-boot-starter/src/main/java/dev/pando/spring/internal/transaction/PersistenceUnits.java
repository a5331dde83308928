package dev.pando.spring.internal.transaction;

import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import javax.sql.DataSource;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.orm.jpa.EntityManagerFactoryInfo;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/// Binds an `EntityManager` of each persistence unit to the thread of a write. Loaded only if JPA is present.
final class PersistenceUnits {

    private static final boolean HAS_HIBERNATE =
            ClassUtils.isPresent("org.hibernate.SessionFactory", PersistenceUnits.class.getClassLoader());

    private PersistenceUnits() {}

    /// Returns those that have joined. The others throw when they are used.
    static List<Participant> bind(
            ListableBeanFactory beans, Predicate<DataSource> joins, Connection connection, RoutingGuard routing) {
        List<Participant> joined = new ArrayList<>();
        SpringWriteContext.singletons(beans, EntityManagerFactory.class).forEach((name, factory) -> {
            EntityManager manager;
            if (!(factory instanceof EntityManagerFactoryInfo unit
                    && unit.getDataSource() != null
                    && joins.test(unit.getDataSource()))) {
                manager = refusing(
                        name,
                        "its DataSource is not the one that stores this entity. Use it in an action, or see"
                                + " pando.data-source");
            } else if (HAS_HIBERNATE && HibernateSession.supports(unit.getNativeEntityManagerFactory())) {
                var session = new HibernateSession(unit.getNativeEntityManagerFactory(), connection);
                joined.add(session);
                manager = session.entityManager();
            } else {
                manager = refusing(
                        name, "that needs Hibernate, without JTA or a connection for each tenant. Use JdbcClient");
            }
            if (!TransactionSynchronizationManager.hasResource(factory)) {
                TransactionSynchronizationManager.bindResource(factory, new JpaTransaction(manager, routing));
            }
        });
        return joined;
    }

    private static EntityManager refusing(String name, String reason) {
        InvocationHandler handler = (_, method, arguments) -> {
            if (method.getDeclaringClass() == Object.class) {
                return method.invoke(name, arguments);
            }
            throw new IllegalTransactionStateException(
                    "the EntityManagerFactory '" + name + "' cannot join a write, because " + reason);
        };
        return (EntityManager) Proxy.newProxyInstance(
                EntityManager.class.getClassLoader(), new Class<?>[] {EntityManager.class}, handler);
    }

    private static final class JpaTransaction extends EntityManagerHolder {

        private final RoutingGuard routing;

        JpaTransaction(EntityManager manager, RoutingGuard routing) {
            super(manager);
            this.routing = routing;
            setTransactionActive(true);
            setSynchronizedWithTransaction(true);
        }

        /// Hibernate makes its statements at the flush, when the code has cleared its selection again.
        @Override
        public EntityManager getEntityManager() {
            routing.check();
            return super.getEntityManager();
        }
    }
}
