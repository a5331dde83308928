package dev.pando.opentelemetry;

import dev.pando.core.spi.TraceContext;
import dev.pando.core.spi.Tracing;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanBuilder;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.Scope;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The context of OpenTelemetry that a message takes along.
record MessageContext(Traces traces, Context context) implements TraceContext {

    @Override
    public Map<String, String> fields() {
        Map<String, String> fields = new TreeMap<>();
        traces.telemetry()
                .getPropagators()
                .getTextMapPropagator()
                .inject(context, fields, (_, key, value) -> fields.put(key, value));
        if (context.get(Traces.LATER) != null) {
            fields.put(Traces.LATER_FIELD, "1");
        }
        return fields;
    }

    @Override
    public @Nullable MessageContext later() {
        return context.get(Traces.LATER) == null ? new MessageContext(traces, context.with(Traces.LATER, true)) : null;
    }

    @Override
    public <R> R call(Class<?> message, Function<TraceContext, R> send) {
        if (hasNoSpan()) {
            return send.apply(this);
        }
        Span span = Spans.ofCall(traces.span(Spans.method(message), SpanKind.CLIENT, context), message);
        try {
            return send.apply(new MessageContext(traces, context.with(span)));
        } catch (RuntimeException | Error e) {
            Spans.fail(span, e);
            throw e;
        } finally {
            span.end();
        }
    }

    @Override
    public <X extends Throwable> void handle(Class<?> server, Class<?> message, boolean answered, Tracing.Work<X> work)
            throws X {
        if (hasNoSpan()) {
            run(work);
            return;
        }
        Span span;
        if (answered) {
            span = Spans.ofCall(traces.span(Spans.method(message), SpanKind.SERVER, context), message);
        } else {
            String name = "process " + server.getSimpleName();
            SpanBuilder begun = traces.span(name, SpanKind.CONSUMER, context);
            span = Spans.ofMessage(begun, server, message);
        }
        Spans.run(span, context, work);
    }

    @Override
    public <X extends Throwable> void handleLinked(Class<?> server, Class<?> message, Tracing.Work<X> work) throws X {
        if (hasNoSpan()) {
            work.run();
            return;
        }
        SpanBuilder begun = traces.span("process " + server.getSimpleName(), SpanKind.CONSUMER, Context.root())
                .addLink(Span.fromContext(context).getSpanContext());
        Spans.run(Spans.ofMessage(begun, server, message), Context.root(), work);
    }

    @Override
    public Optional<String> traceId() {
        return hasNoSpan()
                ? Optional.empty()
                : Optional.of(Span.fromContext(context).getSpanContext().getTraceId());
    }

    /// There is baggage only.
    private boolean hasNoSpan() {
        return !Span.fromContext(context).getSpanContext().isValid();
    }

    @Override
    public <X extends Throwable> void run(Tracing.Work<X> work) throws X {
        try (Scope _ = context.makeCurrent()) {
            work.run();
        }
    }
}
