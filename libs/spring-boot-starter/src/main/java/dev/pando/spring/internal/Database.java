package dev.pando.spring.internal;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariConfigMXBean;
import com.zaxxer.hikari.HikariDataSource;
import dev.pando.Pando;
import java.util.List;
import java.util.Optional;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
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

    private record Pool(DataSource source, Runnable close) {}

    private final Pool shared;
    private final Optional<Pool> regional;

    private Database(Pool shared, Optional<Pool> regional) {
        this.shared = shared;
        this.regional = regional;
    }

    public static Database of(ListableBeanFactory beans, PandoProperties properties) {
        DataSource shared = find(beans, properties.dataSource());
        Optional<Pool> regional = Optional.ofNullable(properties.regionalDataSource())
                .map(name -> pool(findRegional(beans, name), "pando-regional", properties.poolSize(), true));
        return new Database(pool(shared, "pando", properties.poolSize(), regional.isEmpty()), regional);
    }

    /// @param isRequired whether the start fails without the database
    private static Pool pool(DataSource bean, String name, int size, boolean isRequired) {
        DataSource source = bean;
        // Pando commits by itself, so it must not join the transaction of a calling thread.
        while (source instanceof TransactionAwareDataSourceProxy proxy && proxy.getTargetDataSource() != null) {
            source = proxy.getTargetDataSource();
        }
        Pool own = HAS_HIKARI && size > 0 ? Hikari.copy(source, name, size, isRequired) : null;
        return own != null ? own : new Pool(source, () -> {});
    }

    private static DataSource findRegional(ListableBeanFactory beans, String name) {
        List<String> names = List.of(beans.getBeanNamesForType(DataSource.class));
        if (!names.contains(name)) {
            throw new InvalidConfigurationPropertyValueException(
                    "pando.regional-data-source", name, "The DataSource beans are " + names + ". Name one of them.");
        }
        return beans.getBean(name, DataSource.class);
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

    /// Starts a node on these databases.
    public Pando start(Pando.Builder builder) {
        regional.map(Pool::source).ifPresent(builder::regionalDatabase);
        return builder.start(shared.source());
    }

    @Override
    public void close() {
        regional.ifPresent(pool -> pool.close().run());
        shared.close().run();
    }

    /// Loaded only if HikariCP is present.
    private static final class Hikari {

        static @Nullable Pool copy(DataSource shared, String name, int size, boolean isRequired) {
            HikariDataSource original =
                    DataSourceUnwrapper.unwrap(shared, HikariConfigMXBean.class, HikariDataSource.class);
            if (original == null) {
                return null;
            }
            HikariConfig config = new HikariConfig();
            original.copyStateTo(config);
            config.setPoolName(name);
            if (!isRequired) {
                config.setInitializationFailTimeout(-1);
            }
            config.setMaximumPoolSize(size);
            config.setMinimumIdle(size);
            config.setAutoCommit(true);
            config.setTransactionIsolation(null);
            HikariDataSource pool = new HikariDataSource(config);
            return new Pool(pool, pool::close);
        }
    }
}
