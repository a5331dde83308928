package dev.pando.core.wire;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// Marks a record, an enum or a constant of an enum that only nodes with a feature can read.
///
/// In a session with any other node the codec refuses to write it, with a [NotUnderstoodException]. Values written
/// outside a session, as by `Node.encode`, have no known reader and are not checked.
@Documented
@Target({ElementType.TYPE, ElementType.FIELD})
@Retention(RetentionPolicy.RUNTIME)
public @interface Requires {

    Feature value();
}
