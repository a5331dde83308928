package dev.pando.core.internal;

import static java.util.Objects.requireNonNull;

import dev.pando.core.Resources;
import dev.pando.core.Self;
import dev.pando.core.wire.Codec;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Gives Pando's other modules what `core` keeps out of its public API. [Codec] and [Self] register their parts when
/// they are initialized, which is before a caller can have a codec or run in a process.
public final class CoreAccess {

    /// Describes a serialized value without its classes, so it runs none of the user's code.
    public interface ValueDescriber {

        /// The value as JSON. Beyond about `charsMax`, an ellipsis stands for the rest of each text and collection.
        ///
        /// @throws dev.pando.core.wire.WireException if the bytes are damaged or cut off
        String json(byte[] stored, int charsMax);

        /// The serialized name of the value's type; empty if that is not a record or an enum, or is cut off.
        Optional<String> typeName(byte[] stored);
    }

    /// The resources that [Self#resource] provides on a thread that is no process.
    public static final ScopedValue<Resources> RESOURCES = ScopedValue.newInstance();

    private static volatile @Nullable ValueDescriber valueDescriber;
    private static volatile @Nullable Supplier<List<Object>> unreceived;

    private CoreAccess() {}

    public static void registerValueDescriber(ValueDescriber describer) {
        valueDescriber = describer;
    }

    public static ValueDescriber values() {
        return requireNonNull(valueDescriber);
    }

    public static void registerUnreceived(Supplier<List<Object>> source) {
        unreceived = source;
    }

    /// The messages that the calling process would lose if it ended now: those of its own timers, and those in
    /// its mailbox, which this empties.
    public static List<Object> unreceivedMessages() {
        return requireNonNull(unreceived).get();
    }
}
