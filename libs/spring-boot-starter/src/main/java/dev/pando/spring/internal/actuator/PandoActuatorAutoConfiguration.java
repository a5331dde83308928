package dev.pando.spring.internal.actuator;

import dev.pando.Pando;
import dev.pando.spring.PandoAutoConfiguration;
import dev.pando.spring.internal.schedule.Scheduler;
import io.micrometer.core.instrument.MeterRegistry;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.actuate.autoconfigure.endpoint.expose.EndpointExposure;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.health.autoconfigure.contributor.ConditionalOnEnabledHealthIndicator;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;

/// Comes before Spring Boot's readiness indicator, which it replaces.
@AutoConfiguration(
        after = PandoAutoConfiguration.class,
        beforeName = {
            "org.springframework.boot.health.autoconfigure.application.AvailabilityHealthContributorAutoConfiguration",
            "org.springframework.boot.health.autoconfigure.actuate.endpoint.AvailabilityProbesAutoConfiguration"
        })
@ConditionalOnClass({HealthIndicator.class, ConditionalOnAvailableEndpoint.class, MeterRegistry.class})
@ConditionalOnBean(Pando.class)
final class PandoActuatorAutoConfiguration {

    @Bean
    NodeObserver pandoObserver(
            Pando pando,
            ObjectProvider<Scheduler> scheduler,
            ObjectProvider<MeterRegistry> meters,
            ObjectProvider<PandoEndpoint> endpoint) {
        return new NodeObserver(
                pando, scheduler.getIfAvailable(), meters.getIfUnique(), endpoint.getIfAvailable() != null);
    }

    @Bean
    @ConditionalOnEnabledHealthIndicator("pando")
    PandoHealthIndicator pandoHealthIndicator(Pando pando, NodeObserver observer) {
        return new PandoHealthIndicator(pando, observer.checks());
    }

    /// The readiness probe consists of the indicator of this name.
    @Bean
    @ConditionalOnEnabledHealthIndicator("pando")
    @ConditionalOnMissingBean(name = "readinessStateHealthIndicator")
    PandoReadinessIndicator readinessStateHealthIndicator(
            ApplicationAvailability availability, PandoHealthIndicator pando) {
        return new PandoReadinessIndicator(availability, pando);
    }

    @Bean
    @ConditionalOnAvailableEndpoint(exposure = EndpointExposure.WEB)
    PandoEndpoint pandoEndpoint(Pando pando) {
        return new PandoEndpoint(pando);
    }
}
