package dev.pando.spring.internal.transaction;

import com.zaxxer.hikari.HikariConfigMXBean;
import com.zaxxer.hikari.HikariDataSource;
import dev.pando.Pando;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.jdbc.DataSourceUnwrapper;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.util.ClassUtils;

/// Decides which of the application's data sources stand for a database of the node. It borrows no connection,
/// because the pools may be exhausted.
final class DataSources {

    private static final boolean HAS_HIKARI =
            ClassUtils.isPresent("com.zaxxer.hikari.HikariDataSource", DataSources.class.getClassLoader());

    private final DataSource shared;
    private final DataSource regional;

    DataSources(Pando pando) {
        try {
            shared = pando.dataSource().unwrap(DataSource.class);
        } catch (IllegalStateException | SQLException e) {
            throw new IllegalStateException(
                    "this Pando has no database. In a test, add @AutoConfigurePandoDatabase or mock the Outbox", e);
        }
        regional =
                pando.runtime().settings().regionalDatabase().map(Supplier::get).orElse(shared);
    }

    /// Whether a data source reaches the database of the regional entities, or else that of the others.
    boolean reaches(DataSource source, boolean isRegional) {
        return identity(source).equals(identity(own(isRegional)));
    }

    DataSource own(boolean isRegional) {
        return isRegional ? regional : shared;
    }

    boolean isShared(boolean isRegional) {
        return reaches(shared, isRegional);
    }

    /// A data source and those that it wraps. Spring may look for a transaction under any of them.
    static List<DataSource> layers(DataSource source) {
        List<DataSource> layers = new ArrayList<>(List.of(source));
        while (layers.getLast() instanceof DelegatingDataSource proxy && proxy.getTargetDataSource() != null) {
            layers.add(proxy.getTargetDataSource());
        }
        return layers;
    }

    static Optional<AbstractRoutingDataSource> routerOf(DataSource source) {
        return Optional.ofNullable(DataSourceUnwrapper.unwrap(source, AbstractRoutingDataSource.class));
    }

    static boolean mayBeSqlite(DataSource source) {
        return !(identity(source) instanceof Pool pool) || pool.url().contains(":sqlite:");
    }

    private static Object identity(DataSource source) {
        DataSource innermost = layers(source).getLast();
        // A router would unwrap to the pool that it chooses for this thread.
        return HAS_HIKARI && !(innermost instanceof AbstractRoutingDataSource) ? Hikari.identity(innermost) : innermost;
    }

    /// The connections of equal pools see the same tables.
    private record Pool(
            String url,
            @Nullable String user,
            @Nullable String schema,
            @Nullable String initSql,
            Map<?, ?> options) {}

    /// Loaded only if HikariCP is present.
    private static final class Hikari {

        static Object identity(DataSource source) {
            HikariDataSource pool =
                    DataSourceUnwrapper.unwrap(source, HikariConfigMXBean.class, HikariDataSource.class);
            if (pool == null) {
                return source;
            }
            return pool.getJdbcUrl() == null
                    ? pool
                    : new Pool(
                            pool.getJdbcUrl(),
                            pool.getUsername(),
                            pool.getSchema(),
                            pool.getConnectionInitSql(),
                            pool.getDataSourceProperties());
        }
    }
}
