package dev.pando.spring.test;

import dev.pando.Pando;
import dev.pando.entities.testkit.InMemoryPando;
import dev.pando.spring.PandoAutoConfiguration;
import dev.pando.spring.internal.ApplicationExit;
import dev.pando.spring.internal.Builders;
import dev.pando.spring.internal.PandoLifecycle;
import dev.pando.spring.internal.PandoProperties;
import dev.pando.spring.internal.node.SliceSupervision;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.util.ClassUtils;

/// Defines the [Pando] bean first, so that [PandoAutoConfiguration] backs off.
@AutoConfiguration(
        before = PandoAutoConfiguration.class,
        beforeName = {
            "dev.pando.spring.internal.node.NoDatabaseAutoConfiguration",
            "dev.pando.spring.internal.node.PandoNodeAutoConfiguration",
            "dev.pando.spring.internal.transaction.PandoTransactionAutoConfiguration",
            "dev.pando.spring.internal.web.PandoWebMvcAutoConfiguration"
        })
@EnableConfigurationProperties(PandoProperties.class)
final class InMemoryPandoAutoConfiguration {

    @Bean
    @ConditionalOnMissingBean(DatabasePandoAutoConfiguration.class)
    Pando pando(ApplicationContext context, PandoProperties properties) {
        if (!ClassUtils.isPresent("dev.pando.entities.testkit.InMemoryPando", context.getClassLoader())) {
            throw new IllegalStateException(
                    "@PandoTest and @AutoConfigurePando need the dependency dev.pando:pando-entities-testkit, with"
                            + " scope test");
        }
        return InMemoryPando.start(Builders.of(context, properties, new ApplicationExit(context, false)));
    }

    @Bean
    static SliceSupervision pandoSliceSupervision(ApplicationContext context) {
        return new SliceSupervision(context);
    }

    @Bean
    PandoLifecycle pandoLifecycle(Pando pando, ApplicationContext context) {
        return new PandoLifecycle(pando, context);
    }
}
