package dev.pando.core.spi;

import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// A place in a distributed trace, which messages take along. See [Tracing].
public interface TraceContext {

    /// The context as text, for another node.
    Map<String, String> fields();

    /// The context for a message that a timer sends; `null` if it is to belong to no trace.
    ///
    /// A server may set its timer anew each time that it fires. Such a timer must not prolong a trace for ever.
    @Nullable
    TraceContext later();

    /// Sends a request and waits for its answer.
    ///
    /// @param message the type of the request
    /// @param send gets the context that the request takes along
    <R> R call(Class<?> message, Function<TraceContext, R> send);

    /// Has a server handle a message that came in this context.
    ///
    /// @param server the type of the server
    /// @param message the type of the message
    /// @param answered whether the sender waits for an answer
    <X extends Throwable> void handle(Class<?> server, Class<?> message, boolean answered, Tracing.Work<X> work)
            throws X;

    /// Does something in this context, such as the beginning of a process that was started in it.
    <X extends Throwable> void run(Tracing.Work<X> work) throws X;
}
