package dev.pando.core.wire;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Holds one value of any type that the codec knows: an allow-listed record or enum, or a built-in JDK value.
///
/// A record component must have a concrete type. This wrapper is the only way to leave the type open, within the
/// allow-listed types. It carries keys and values of the application, such as the key of a registry entry.
public record Payload(Object value) {

    // The generated method is slow until it is fully compiled, which a deploy does not wait for.
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Payload that && Objects.equals(value, that.value);
    }

    @Override
    public int hashCode() {
        return Objects.hashCode(value);
    }

    @Override
    public String toString() {
        return value.toString();
    }
}
