package dev.pando.core.internal.schema;

import java.util.Map;

/// A record, a constant or a value class as it occurs in stored bytes. The whole value is the member [#ROOT] of the
/// type [#ROOT].
///
/// @param members the *label* of each field: its type as far as the bytes show it, such as `List<long>`, or
///     `List` if that is empty. A constant has [#NO_LABEL]
public record Form(String type, Map<String, String> members) {

    public static final String ROOT = "";
    public static final String NO_LABEL = "";

    /// The label of a container that is not empty.
    public static String label(String container, String... contents) {
        return container + "<" + String.join(",", contents) + ">";
    }
}
