package dev.pando.core.wire;

/// Holds one value of any type that the codec knows: an allow-listed record or enum, or a built-in JDK value.
///
/// A record component must have a concrete type. This wrapper is the only way to leave the type open, within the
/// allow-listed types. It carries keys and values of the application, such as the key of a registry entry.
public record Payload(Object value) {

    @Override
    public String toString() {
        return value.toString();
    }
}
