package dev.pando.core.internal;

import static java.util.Objects.requireNonNull;

import dev.pando.core.Self;
import dev.pando.core.wire.Codec;
import dev.pando.core.wire.StateMigration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Gives Pando's other modules what `core` keeps out of its public API. [Codec] and [Self] register their parts when
/// they are initialized, which is before a caller can have a codec or run in a process.
public final class CoreAccess {

    /// A stored message as this build reads it.
    ///
    /// @param skippedFields the stored fields whose values were dropped, as `type.field`
    public record StoredMessage(Object value, Set<String> skippedFields) {}

    @FunctionalInterface
    public interface MessageReader {
        StoredMessage read(Codec codec, byte[] stored, List<? extends StateMigration<?>> migrations);
    }

    /// Describes a serialized value without its classes, so it runs none of the user's code.
    public interface ValueDescriber {

        /// The value as JSON. Beyond about `charsMax`, an ellipsis stands for the rest of each text and collection.
        ///
        /// @throws dev.pando.core.wire.WireException if the bytes are damaged or cut off
        String json(byte[] stored, int charsMax);

        /// The serialized name of the value's type; empty if that is not a record or an enum, or is cut off.
        Optional<String> typeName(byte[] stored);
    }

    private static volatile @Nullable ValueDescriber valueDescriber;
    private static volatile @Nullable MessageReader messageReader;
    private static volatile @Nullable Supplier<List<Object>> unreceived;

    private CoreAccess() {}

    public static void registerMessageReader(MessageReader reader) {
        messageReader = reader;
    }

    public static void registerValueDescriber(ValueDescriber describer) {
        valueDescriber = describer;
    }

    public static ValueDescriber values() {
        return requireNonNull(valueDescriber);
    }

    public static void registerUnreceived(Supplier<List<Object>> source) {
        unreceived = source;
    }

    /// Reads a message as its own type, or as the former type of a migration if that fits the stored form better.
    ///
    /// @throws dev.pando.core.wire.WireException if nothing fits, or if a field seems to have been renamed
    public static StoredMessage readStoredMessage(
            Codec codec, byte[] stored, List<? extends StateMigration<?>> migrations) {
        return requireNonNull(messageReader).read(codec, stored, migrations);
    }

    /// The messages that the calling process would lose if it ended now: those of its own timers, and those in
    /// its mailbox, which this empties.
    public static List<Object> unreceivedMessages() {
        return requireNonNull(unreceived).get();
    }
}
