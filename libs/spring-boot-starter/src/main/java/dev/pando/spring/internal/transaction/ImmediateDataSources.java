package dev.pando.spring.internal.transaction;

import dev.pando.sql.internal.jdbc.ImmediateTransactions;
import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.jdbc.datasource.DelegatingDataSource;

/// Makes the transactions of the application's SQLite data sources `begin immediate`.
public final class ImmediateDataSources implements BeanPostProcessor {

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        return bean instanceof DataSource source ? wrap(source) : bean;
    }

    /// Spring's own proxies stay outermost, because transaction managers look for their types.
    private static DataSource wrap(DataSource source) {
        if (source instanceof Immediate || !DataSources.mayBeSqlite(source)) {
            return source;
        }
        if (source instanceof DelegatingDataSource proxy && proxy.getTargetDataSource() != null) {
            proxy.setTargetDataSource(wrap(proxy.getTargetDataSource()));
            return proxy;
        }
        return new Immediate(source);
    }

    private static final class Immediate extends DelegatingDataSource {

        Immediate(DataSource target) {
            super(target);
        }

        @Override
        public Connection getConnection() throws SQLException {
            return ImmediateTransactions.wrap(super.getConnection());
        }

        @Override
        public Connection getConnection(String user, String password) throws SQLException {
            return ImmediateTransactions.wrap(super.getConnection(user, password));
        }
    }
}
