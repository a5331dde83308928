package dev.pando.core.internal.schema;

import java.util.List;
import java.util.Objects;
import java.util.SortedMap;

/// A type, with at least the declarations that it reaches.
public record Schema(TypeRef root, SortedMap<String, Declaration> declarations) {

    public Declaration declaration(String key) {
        return Objects.requireNonNull(declarations.get(key), key);
    }

    /// One schema for each case of a sealed root; otherwise this one.
    public List<Schema> cases() {
        return root instanceof TypeRef.Named(List<String> cases)
                ? cases.stream()
                        .map(one -> new Schema(new TypeRef.Named(List.of(one)), declarations))
                        .toList()
                : List.of(this);
    }
}
