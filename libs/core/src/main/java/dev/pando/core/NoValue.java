package dev.pando.core;

import dev.pando.core.wire.Feature;
import dev.pando.core.wire.Requires;
import dev.pando.core.wire.TypeArguments;
import org.jspecify.annotations.Nullable;

/// Stands for the `null` that answers a `Call<Void>`, from the server to the caller.
@Requires(Feature.VOID_ANSWERS)
record NoValue() {

    static final NoValue INSTANCE = new NoValue();

    /// An answer as the runtime carries it.
    static Object of(@Nullable Object answer) {
        return answer == null ? INSTANCE : answer;
    }

    static boolean answers(Call<?> request) {
        return TypeArguments.classOf(request.getClass(), Call.class, 0)
                .filter(Void.class::equals)
                .isPresent();
    }
}
