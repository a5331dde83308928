package dev.pando.entities.internal.base;

import dev.pando.core.spi.TraceContext;
import dev.pando.core.spi.Tracing;
import dev.pando.sql.internal.entities.Item;
import dev.pando.sql.internal.entities.Key;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.slf4j.MDC;

/// How a request has reached its handler or its job, which decides about its span.
///
/// @param trace see [StoredTrace]
/// @param item its number in the store; 0 for a request that was not stored
public record Origin(Way way, String trace, long item) {

    private static final String KIND = "pando.kind";
    private static final String ID = "pando.id";
    private static final String TRACE = "pando.trace";

    public enum Way {
        CALL,
        ONE_WAY,
        MESSAGE,
        TIMER,
        JOB
    }

    public static Origin of(Item item) {
        Way way = switch (item.type()) {
            case MESSAGE -> Way.MESSAGE;
            case TIMER -> Way.TIMER;
            case ACTION -> Way.JOB;
        };
        return new Origin(way, item.trace(), item.number());
    }

    public boolean isStored() {
        return way != Way.CALL && way != Way.ONE_WAY;
    }

    /// Runs the user's code in a span of the request's trace, and marks its log lines.
    ///
    /// @param owner names the span: the class of the entity or of the job
    public <T> T run(Key entity, Class<?> owner, Class<?> request, Callable<T> code) throws Exception {
        try (var _ = MDC.putCloseable(KIND, entity.kind());
                var _ = MDC.putCloseable(ID, entity.id())) {
            Optional<TraceContext> context = StoredTrace.read(trace);
            if (context.isEmpty()) {
                return code.call();
            }
            List<T> result = new ArrayList<>(1);
            Tracing.Work<Exception> work = () -> result.add(withTraceId(code));
            if (way == Way.TIMER) {
                context.get().handleLinked(owner, request, work);
            } else {
                context.get().handle(owner, request, way == Way.CALL, work);
            }
            return result.getFirst();
        }
    }

    private static <T> T withTraceId(Callable<T> code) throws Exception {
        Optional<String> id = Optional.ofNullable(Tracing.here()).flatMap(TraceContext::traceId);
        if (id.isEmpty()) {
            return code.call();
        }
        try (var _ = MDC.putCloseable(TRACE, id.get())) {
            return code.call();
        }
    }
}
