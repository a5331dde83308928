package dev.pando.spring.internal;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariConfigMXBean;
import com.zaxxer.hikari.HikariDataSource;
import java.util.List;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.boot.jdbc.DataSourceUnwrapper;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.util.ClassUtils;

/// Pando's connections to the application's database.
///
/// They come from a pool of Pando's own where possible. A request that calls an entity inside `@Transactional` holds
/// a connection while it waits. Ten such requests would leave a shared pool none for the commit that they wait for.
///
/// It is no `DataSource` bean, because a second one would make the application's ambiguous.
public final class Database implements AutoCloseable {

    private static final boolean HAS_HIKARI =
            ClassUtils.isPresent("com.zaxxer.hikari.HikariDataSource", Database.class.getClassLoader());

    private final DataSource source;
    private final Runnable close;

    private Database(DataSource source, Runnable close) {
        this.source = source;
        this.close = close;
    }

    public static Database of(ListableBeanFactory beans, PandoProperties properties) {
        DataSource shared = find(beans, properties.dataSource());
        // Pando commits by itself, so it must not join the transaction of a calling thread.
        while (shared instanceof TransactionAwareDataSourceProxy proxy && proxy.getTargetDataSource() != null) {
            shared = proxy.getTargetDataSource();
        }
        Database own = HAS_HIKARI && properties.poolSize() > 0 ? Hikari.copy(shared, properties.poolSize()) : null;
        return own != null ? own : new Database(shared, () -> {});
    }

    private static DataSource find(ListableBeanFactory beans, @Nullable String name) {
        List<String> names = List.of(beans.getBeanNamesForType(DataSource.class));
        if (name != null && names.contains(name)) {
            return beans.getBean(name, DataSource.class);
        }
        DataSource unique =
                name == null ? beans.getBeanProvider(DataSource.class).getIfUnique() : null;
        if (unique == null) {
            throw new NoDataSourceException(names, name);
        }
        return unique;
    }

    public DataSource source() {
        return source;
    }

    @Override
    public void close() {
        close.run();
    }

    /// Loaded only if HikariCP is present.
    private static final class Hikari {

        static @Nullable Database copy(DataSource shared, int size) {
            HikariDataSource original =
                    DataSourceUnwrapper.unwrap(shared, HikariConfigMXBean.class, HikariDataSource.class);
            if (original == null) {
                return null;
            }
            HikariConfig config = new HikariConfig();
            original.copyStateTo(config);
            config.setPoolName("pando");
            config.setMaximumPoolSize(size);
            config.setMinimumIdle(size);
            config.setAutoCommit(true);
            config.setTransactionIsolation(null);
            HikariDataSource pool = new HikariDataSource(config);
            return new Database(pool, pool::close);
        }
    }
}
