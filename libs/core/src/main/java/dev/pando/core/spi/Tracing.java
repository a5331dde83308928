package dev.pando.core.spi;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Connects the messages of all nodes in this JVM to distributed traces. `pando-opentelemetry` implements it.
///
/// A message takes the context of the thread that sends it along, and its server handles it in that context. Messages
/// of threads without a context are sent as if nothing were bound, so Pando continues traces and never begins one.
public interface Tracing {

    /// Binds an implementation for all nodes of this JVM, in place of the one before it.
    static void bind(Tracing tracing) {
        BoundTracing.tracing = tracing;
    }

    /// Sends all later messages without a context.
    static void unbind() {
        BoundTracing.tracing = null;
    }

    /// What is bound; `null` by default.
    static @Nullable Tracing bound() {
        return BoundTracing.tracing;
    }

    /// The context of the calling thread; `null` if it works for no trace, or nothing is bound.
    static @Nullable TraceContext here() {
        Tracing tracing = BoundTracing.tracing;
        return tracing == null ? null : tracing.current();
    }

    /// Does in one go what several callers have asked for.
    ///
    /// @param name what is done, in a few words that are always the same
    /// @param items what they have asked for
    /// @param contextOf in which context an item was asked for, as [#here] gave it
    static <T, X extends Throwable> void together(
            String name, Collection<T> items, Function<T, @Nullable TraceContext> contextOf, Work<X> work) throws X {
        Tracing tracing = BoundTracing.tracing;
        if (tracing == null) {
            work.run();
            return;
        }
        List<TraceContext> contexts = new ArrayList<>();
        for (T item : items) {
            TraceContext context = contextOf.apply(item);
            if (context != null) {
                contexts.add(context);
            }
        }
        tracing.together(name, contexts, work);
    }

    /// The context of the calling thread; `null` if it works for no trace.
    @Nullable
    TraceContext current();

    /// The context that another node has written with [TraceContext#fields]; `null` if it belongs to no trace.
    @Nullable
    TraceContext read(Map<String, String> fields);

    /// Does in one go what was asked for in these contexts; there may be none.
    <X extends Throwable> void together(String name, List<TraceContext> contexts, Work<X> work) throws X;

    /// What is done in a context.
    ///
    /// @param <X> what it throws
    @FunctionalInterface
    interface Work<X extends Throwable> {

        void run() throws X;
    }
}
