package dev.pando.spring.internal.transaction;

import dev.pando.Outbox;
import dev.pando.Pando;
import dev.pando.spring.PandoAutoConfiguration;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/// Also serves a [Pando] bean of a test, or of the application itself.
@AutoConfiguration(after = PandoAutoConfiguration.class)
@ConditionalOnClass({ConnectionHolder.class, TransactionSynchronizationManager.class})
@ConditionalOnSingleCandidate(Pando.class)
public final class PandoTransactionAutoConfiguration {

    /// Runs before the entities start, also with lazy initialization.
    @Bean
    SmartInitializingSingleton pandoWriteContext(Pando pando, ListableBeanFactory beans) {
        return () -> pando.addResource(new SpringWriteContext(pando, beans));
    }

    @Bean
    @ConditionalOnMissingBean
    Outbox pandoOutbox(Pando pando) {
        return new TransactionalOutbox(pando);
    }

    @Bean
    @ConditionalOnBooleanProperty("pando.sqlite.immediate-transactions")
    static ImmediateDataSources pandoImmediateDataSources() {
        return new ImmediateDataSources();
    }
}
