package dev.pando.entities.internal.base;

import dev.pando.core.spi.TraceContext;
import dev.pando.sql.internal.entities.Key;
import java.util.List;
import java.util.Optional;
import org.slf4j.MDC;

/// Marks the log lines of the calling thread with an entity and a trace, until it is closed. It cannot be nested.
public final class LogContext implements AutoCloseable {

    private static final String KIND = "pando.kind";
    private static final String ID = "pando.id";
    private static final String TRACE = "pando.trace";

    private LogContext() {}

    /// Takes the trace as a [StoredTrace].
    public static LogContext of(Key entity, String trace) {
        return of(entity, StoredTrace.read(trace));
    }

    static LogContext of(Key entity, Optional<TraceContext> trace) {
        MDC.put(KIND, entity.kind());
        MDC.put(ID, entity.id());
        trace.flatMap(TraceContext::traceId).ifPresent(id -> MDC.put(TRACE, id));
        return new LogContext();
    }

    @Override
    public void close() {
        List.of(KIND, ID, TRACE).forEach(MDC::remove);
    }
}
