package dev.pando.opentelemetry;

import dev.pando.core.spi.TraceContext;
import dev.pando.core.spi.Tracing;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.baggage.Baggage;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanBuilder;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.ContextKey;
import io.opentelemetry.context.propagation.TextMapGetter;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Finds and reads contexts, and makes spans.
final class Traces implements Tracing {

    /// Whether a timer is among what has led to this context.
    static final ContextKey<Boolean> LATER = ContextKey.named("pando-later");

    /// How [#LATER] goes to another node.
    static final String LATER_FIELD = "pando-later";

    private static final TextMapGetter<Map<String, String>> GETTER =
            (fields, name) -> fields == null ? null : fields.get(name);

    private final OpenTelemetry telemetry;
    private final Tracer tracer;

    Traces(OpenTelemetry telemetry) {
        this.telemetry = telemetry;
        this.tracer = telemetry.getTracer("dev.pando");
    }

    OpenTelemetry telemetry() {
        return telemetry;
    }

    @Override
    public @Nullable MessageContext current() {
        return of(Context.current());
    }

    @Override
    public @Nullable MessageContext read(Map<String, String> fields) {
        Context context = telemetry.getPropagators().getTextMapPropagator().extract(Context.root(), fields, GETTER);
        return of(fields.containsKey(LATER_FIELD) ? context.with(LATER, true) : context);
    }

    /// Baggage is propagated even without a trace.
    private @Nullable MessageContext of(Context context) {
        boolean isEmpty = Span.fromContextOrNull(context) == null && Baggage.fromContextOrNull(context) == null;
        return isEmpty ? null : new MessageContext(this, context);
    }

    SpanBuilder span(String name, SpanKind kind, Context parent) {
        return tracer.spanBuilder(name).setSpanKind(kind).setParent(parent);
    }

    /// A batch for a single trace stays in that trace. A batch for several traces gets its own trace, with a link
    /// to each request.
    @Override
    public <X extends Throwable> void together(String name, List<TraceContext> contexts, Work<X> work) throws X {
        List<Context> parents = contexts.stream()
                .filter(MessageContext.class::isInstance)
                .map(context -> ((MessageContext) context).context())
                .filter(context -> spanOf(context).isValid())
                .toList();
        if (parents.isEmpty()) {
            work.run();
            return;
        }
        boolean isOneTrace = parents.stream()
                        .map(parent -> spanOf(parent).getTraceId())
                        .distinct()
                        .count()
                == 1;
        Context parent = isOneTrace ? parents.getFirst() : Context.root();
        SpanBuilder span = span(name, SpanKind.INTERNAL, parent);
        if (parents.size() > 1) {
            parents.forEach(each -> span.addLink(spanOf(each)));
        }
        Spans.run(span.startSpan(), parent, work);
    }

    private static SpanContext spanOf(Context context) {
        return Span.fromContext(context).getSpanContext();
    }
}
