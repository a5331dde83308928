package dev.pando.core.internal.schema;

/// Decides which stored names stand for the same type.
@FunctionalInterface
public interface Naming {

    Naming EXACT = name -> name;
    Naming WITHOUT_PACKAGE = name -> name.substring(name.lastIndexOf('.') + 1);

    /// The same for all names of one type.
    String canonical(String wireName);

    /// Whether the components of a record are identified by their positions, so that they may be renamed.
    default boolean isId(Class<?> record) {
        return false;
    }
}
