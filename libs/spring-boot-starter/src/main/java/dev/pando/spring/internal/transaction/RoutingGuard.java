package dev.pando.spring.internal.transaction;

import static java.util.Objects.requireNonNull;

import dev.pando.sql.internal.jdbc.Proxies;
import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.Statement;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.sql.DataSource;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.util.ReflectionUtils;

/// Refuses the statements of a write whose code has selected another target of a routing `DataSource`, such as another
/// tenant. They would run on Pando's connection, and so in the default target.
///
/// @param defaults the target of each router on a thread that has selected none
record RoutingGuard(Map<AbstractRoutingDataSource, DataSource> defaults) {

    /// Spring has no public way to ask for the target without borrowing a connection.
    private static final Method TARGET =
            requireNonNull(ReflectionUtils.findMethod(AbstractRoutingDataSource.class, "determineTargetDataSource"));

    static {
        ReflectionUtils.makeAccessible(TARGET);
    }

    /// Call it before the write's code runs.
    static RoutingGuard of(List<DataSource> sources) {
        Map<AbstractRoutingDataSource, DataSource> defaults = new LinkedHashMap<>();
        for (DataSource source : sources) {
            Optional<AbstractRoutingDataSource> router = DataSources.routerOf(source);
            while (router.isPresent()) {
                DataSource target = targetOf(router.get());
                defaults.put(router.get(), target);
                router = DataSources.routerOf(target);
            }
        }
        return new RoutingGuard(defaults);
    }

    private static DataSource targetOf(AbstractRoutingDataSource router) {
        return (DataSource) requireNonNull(ReflectionUtils.invokeMethod(TARGET, router));
    }

    void check() {
        defaults.forEach((router, target) -> {
            if (!targetOf(router).equals(target)) {
                throw new IllegalTransactionStateException("this write has selected another target of "
                        + router.getClass().getName()
                        + ", but commits in the default one, which stores the entity. Change the other database in a"
                        + " job or an action");
            }
        });
    }

    /// The connection, with a [#check] before each new statement.
    Connection guard(Connection connection) {
        if (defaults.isEmpty()) {
            return connection;
        }
        return Proxies.of(Connection.class, connection, call -> {
            if (Statement.class.isAssignableFrom(call.resultType())) {
                check();
            }
            return call.proceed();
        });
    }
}
