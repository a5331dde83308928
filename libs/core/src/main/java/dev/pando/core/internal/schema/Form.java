package dev.pando.core.internal.schema;

import java.util.Map;

/// A record, a constant or a value class as it occurs in stored bytes. The whole value is the member [#ROOT] of the
/// type [#ROOT].
///
/// @param members the *label* of each field: the name of its scalar or named type, and for a container that of its last
///     element. An empty container and a constant have [#NO_LABEL]
public record Form(String type, Map<String, String> members) {

    public static final String ROOT = "";
    public static final String NO_LABEL = "";
}
