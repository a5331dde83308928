/// Describes serializable types and serialized values without their classes, so that two builds can be compared.
///
/// A `Schema` is a `TypeRef` with the `Declaration`s that it reaches. A `Form` is what stored bytes reveal of a type.
@NullMarked
package dev.pando.core.internal.schema;

import org.jspecify.annotations.NullMarked;
