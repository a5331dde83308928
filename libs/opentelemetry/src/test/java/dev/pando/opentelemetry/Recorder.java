package dev.pando.opentelemetry;

import dev.pando.core.spi.Tracing;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.baggage.propagation.W3CBaggagePropagator;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.Scope;
import io.opentelemetry.context.propagation.ContextPropagators;
import io.opentelemetry.context.propagation.TextMapPropagator;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.testing.exporter.InMemorySpanExporter;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Keeps the spans of a test, whose messages it traces until it is closed.
final class Recorder implements AutoCloseable {

    private final InMemorySpanExporter exporter = InMemorySpanExporter.create();
    private final OpenTelemetrySdk sdk = OpenTelemetrySdk.builder()
            .setTracerProvider(SdkTracerProvider.builder()
                    .addSpanProcessor(SimpleSpanProcessor.create(exporter))
                    .build())
            .setPropagators(ContextPropagators.create(TextMapPropagator.composite(
                    W3CTraceContextPropagator.getInstance(), W3CBaggagePropagator.getInstance())))
            .build();

    Recorder() {
        OpenTelemetryTracing.bind(sdk);
    }

    OpenTelemetry telemetry() {
        return sdk;
    }

    /// Does something as an HTTP server would, which has a span of this name for it.
    void request(String name, Runnable work) {
        Span span = sdk.getTracer("test")
                .spanBuilder(name)
                .setSpanKind(SpanKind.SERVER)
                .startSpan();
        try (Scope _ = span.makeCurrent()) {
            work.run();
        } finally {
            span.end();
        }
    }

    /// Those that have ended. A server's last one may not have, until its node is closed.
    List<SpanData> spans() {
        return exporter.getFinishedSpanItems();
    }

    /// A span as a text, after those that have led to it.
    List<String> way(SpanData span) {
        List<String> way = new ArrayList<>();
        for (Optional<SpanData> next = Optional.of(span); next.isPresent(); next = parent(next.get())) {
            way.addFirst(next.get().getKind() + " " + next.get().getName());
        }
        return way;
    }

    private Optional<SpanData> parent(SpanData span) {
        return spans().stream()
                .filter(other -> other.getSpanId().equals(span.getParentSpanId()))
                .findFirst();
    }

    List<List<String>> ways() {
        return spans().stream().map(this::way).toList();
    }

    @Override
    public void close() {
        Tracing.unbind();
        sdk.close();
    }
}
