package dev.pando.core.wire;

/// The names by which types are known on the wire and in stored data.
///
/// @hidden
public final class WireNames {

    /// The name that the type's [WireName] gives, or that of its class.
    public static String of(Class<?> type) {
        WireName given = type.getAnnotation(WireName.class);
        return given == null ? type.getName() : given.value();
    }

    private WireNames() {}
}
