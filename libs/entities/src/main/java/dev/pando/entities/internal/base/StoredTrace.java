package dev.pando.entities.internal.base;

import dev.pando.core.spi.TraceContext;
import dev.pando.core.spi.Tracing;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The context of a trace as a text: the escaped names and values of its fields, joined by `/`. The empty text stands
/// for no trace. This is a stored format.
public final class StoredTrace {

    /// Clients choose the baggage, and each item of a commit stores it.
    private static final int FIELD_CHARS_MAX = 1024;

    private StoredTrace() {}

    /// That of the calling thread.
    public static String here() {
        return write(Tracing.here());
    }

    public static String write(@Nullable TraceContext context) {
        if (context == null) {
            return "";
        }
        return context.fields().entrySet().stream()
                .map(field -> StoredText.escape(field.getKey()) + "/" + StoredText.escape(field.getValue()))
                .filter(field -> field.length() <= FIELD_CHARS_MAX)
                .collect(Collectors.joining("/"));
    }

    /// Empty also if this JVM does not trace.
    public static Optional<TraceContext> read(String stored) {
        Tracing tracing = Tracing.bound();
        if (tracing == null || stored.isEmpty()) {
            return Optional.empty();
        }
        String[] texts = stored.split("/", -1);
        Map<String, String> fields = new TreeMap<>();
        for (int i = 0; i + 1 < texts.length; i += 2) {
            fields.put(StoredText.unescape(texts[i]), StoredText.unescape(texts[i + 1]));
        }
        return Optional.ofNullable(tracing.read(fields));
    }
}
