package dev.pando.spring.internal.tracing;

import dev.pando.core.spi.Tracing;
import dev.pando.opentelemetry.OpenTelemetryTracing;
import io.opentelemetry.api.OpenTelemetry;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;

/// Binds the `OpenTelemetry` bean while its context lives, unless the JVM has a binding already. Spring Boot does not
/// make that bean the global instance.
@AutoConfiguration
@ConditionalOnClass({OpenTelemetry.class, OpenTelemetryTracing.class})
@ConditionalOnBooleanProperty(name = "pando.enabled", matchIfMissing = true)
public final class PandoTracingAutoConfiguration {

    @Bean
    @Lazy(false)
    DisposableBean pandoTracing(ObjectProvider<OpenTelemetry> beans) {
        OpenTelemetry telemetry = beans.getIfUnique();
        if (telemetry == null || Tracing.bound() != null) {
            return () -> {};
        }
        OpenTelemetryTracing.bind(telemetry);
        return () -> OpenTelemetryTracing.bound().filter(telemetry::equals).ifPresent(_ -> Tracing.unbind());
    }
}
