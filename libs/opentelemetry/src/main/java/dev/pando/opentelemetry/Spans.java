package dev.pando.opentelemetry;

import dev.pando.core.ExitException;
import dev.pando.core.ExitReason;
import dev.pando.core.spi.Tracing;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanBuilder;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.Scope;

/// Names spans and their attributes as OpenTelemetry's semantic conventions 1.45 do.
final class Spans {

    private static final String PANDO = "pando";

    private static final AttributeKey<String> RPC_SYSTEM = AttributeKey.stringKey("rpc.system.name");
    private static final AttributeKey<String> RPC_METHOD = AttributeKey.stringKey("rpc.method");
    private static final AttributeKey<String> SYSTEM = AttributeKey.stringKey("messaging.system");
    private static final AttributeKey<String> OPERATION = AttributeKey.stringKey("messaging.operation.name");
    private static final AttributeKey<String> OPERATION_TYPE = AttributeKey.stringKey("messaging.operation.type");
    private static final AttributeKey<String> DESTINATION = AttributeKey.stringKey("messaging.destination.name");
    private static final AttributeKey<String> MESSAGE = AttributeKey.stringKey("pando.message.type");
    private static final AttributeKey<String> ERROR = AttributeKey.stringKey("error.type");

    private Spans() {}

    /// `shop.Cart/Add` for the message `Add` that is declared in `shop.Cart`.
    static String method(Class<?> message) {
        String name = message.getName();
        int nested = name.lastIndexOf('$');
        return nested < 0 ? name : name.substring(0, nested).replace('$', '.') + "/" + name.substring(nested + 1);
    }

    static Span ofCall(SpanBuilder span, Class<?> message) {
        return span.setAttribute(RPC_SYSTEM, PANDO)
                .setAttribute(RPC_METHOD, method(message))
                .startSpan();
    }

    static Span ofMessage(SpanBuilder span, Class<?> server, Class<?> message) {
        return span.setAttribute(SYSTEM, PANDO)
                .setAttribute(OPERATION, "process")
                .setAttribute(OPERATION_TYPE, "process")
                .setAttribute(DESTINATION, server.getSimpleName())
                .setAttribute(MESSAGE, method(message))
                .startSpan();
    }

    /// Does the work of a span, and ends it.
    static <X extends Throwable> void run(Span span, Context parent, Tracing.Work<X> work) throws X {
        try (Scope _ = parent.with(span).makeCurrent()) {
            work.run();
        } catch (Throwable e) {
            // A graceful shutdown of a server also throws.
            if (!(e instanceof ExitException exit) || exit.reason().abnormal()) {
                fail(span, e);
            }
            throw e;
        } finally {
            span.end();
        }
    }

    /// Marks the span of work that has failed. The text of an exception may have personal data, so only its type
    /// is recorded.
    static void fail(Span span, Throwable thrown) {
        span.setStatus(StatusCode.ERROR).setAttribute(ERROR, type(thrown));
    }

    private static String type(Throwable thrown) {
        return switch (thrown) {
            case ExitException exit when exit.reason() instanceof ExitReason.Crash crash -> crash.type();
            case ExitException exit -> exit.reason().getClass().getSimpleName();
            default -> thrown.getClass().getName();
        };
    }
}
