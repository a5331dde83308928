package dev.pando.spring.internal.node;

import static java.util.Objects.requireNonNull;

import dev.pando.spring.internal.DatabaseChoice;
import javax.sql.XADataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.support.BeanDefinitionRegistryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.ConfigurationCondition;
import org.springframework.core.type.AnnotatedTypeMetadata;

/// Is a bean if Pando runs without a database, and keeps Spring Boot from demanding one.
///
/// The starter brings HikariCP, so Spring Boot defines a `DataSource` that fails for want of a URL. An exclusion of
/// that auto-configuration would be decided before the application's beans are known. But it backs off for an
/// `XADataSource`, which switches nothing else on. So such a definition exists while conditions are evaluated, and
/// is removed before any bean is created.
@AutoConfiguration(before = DataSourceAutoConfiguration.class)
@ConditionalOnBooleanProperty(name = "pando.enabled", matchIfMissing = true)
@Conditional(NoDatabaseAutoConfiguration.WithoutDatabase.class)
public final class NoDatabaseAutoConfiguration {

    static final String PLACEHOLDER = "pandoDataSourcePlaceholder";

    @Bean(PLACEHOLDER)
    @Conditional(WithoutDataSource.class)
    @Nullable
    XADataSource placeholder() {
        return null;
    }

    @Bean
    static BeanDefinitionRegistryPostProcessor pandoPlaceholderRemoval() {
        return registry -> {
            if (registry.containsBeanDefinition(PLACEHOLDER)) {
                registry.removeBeanDefinition(PLACEHOLDER);
            }
        };
    }

    static DatabaseChoice choice(ConditionContext context) {
        return new DatabaseChoice(
                requireNonNull(context.getBeanFactory()), context.getEnvironment(), context.getResourceLoader());
    }

    static final class WithoutDatabase implements ConfigurationCondition {

        @Override
        public ConfigurationPhase getConfigurationPhase() {
            return ConfigurationPhase.REGISTER_BEAN;
        }

        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            return choice(context).isWithoutDatabase();
        }
    }

    static final class WithoutDataSource implements Condition {

        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            return !choice(context).expectsDataSource();
        }
    }
}
