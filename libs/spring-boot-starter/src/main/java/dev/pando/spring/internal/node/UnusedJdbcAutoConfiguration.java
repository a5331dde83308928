package dev.pando.spring.internal.node;

import dev.pando.spring.internal.DatabaseChoice;
import javax.sql.XADataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.support.BeanDefinitionRegistryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigureOrder;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.ConfigurationCondition;
import org.springframework.core.Ordered;
import org.springframework.core.type.AnnotatedTypeMetadata;

/// Keeps Spring Boot from demanding a database if Pando is disabled or in memory, with the placeholder of
/// [NoDatabaseAutoConfiguration]. It runs as late as possible, because a library may supply the connection details.
@AutoConfiguration(after = NoDatabaseAutoConfiguration.class, before = DataSourceAutoConfiguration.class)
@AutoConfigureOrder(Ordered.LOWEST_PRECEDENCE)
@ConditionalOnMissingBean(NoDatabaseAutoConfiguration.class)
@Conditional(UnusedJdbcAutoConfiguration.JdbcIsUnused.class)
public final class UnusedJdbcAutoConfiguration {

    @Bean(NoDatabaseAutoConfiguration.PLACEHOLDER)
    @Nullable
    XADataSource placeholder() {
        return null;
    }

    @Bean
    static BeanDefinitionRegistryPostProcessor pandoPlaceholderRemoval() {
        return NoDatabaseAutoConfiguration.pandoPlaceholderRemoval();
    }

    static final class JdbcIsUnused implements ConfigurationCondition {

        @Override
        public ConfigurationPhase getConfigurationPhase() {
            return ConfigurationPhase.REGISTER_BEAN;
        }

        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            DatabaseChoice choice = NoDatabaseAutoConfiguration.choice(context);
            boolean isEnabled = context.getEnvironment()
                    .getProperty("pando.enabled", "true")
                    .equalsIgnoreCase("true");
            return (!isEnabled || SliceSupervision.isSlice(choice.beans())) && choice.isJdbcUnused();
        }
    }
}
