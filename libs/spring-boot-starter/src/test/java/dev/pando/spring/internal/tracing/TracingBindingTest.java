package dev.pando.spring.internal.tracing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.opentelemetry.OpenTelemetryTracing;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.context.propagation.ContextPropagators;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

@Isolated("the binding belongs to the JVM")
final class TracingBindingTest {

    @Test
    void theFirstBeanIsBoundUntilItsContextCloses() {
        var application = new ApplicationContextRunner()
                .withUserConfiguration(PandoTracingAutoConfiguration.class)
                .withBean(OpenTelemetry.class, () -> OpenTelemetry.propagating(ContextPropagators.noop()));

        application.run(first -> {
            application.run(second -> assertThat(second).hasNotFailed());
            assertThat(OpenTelemetryTracing.bound()).containsSame(first.getBean(OpenTelemetry.class));
        });

        assertThat(OpenTelemetryTracing.bound()).isEmpty();
    }
}
