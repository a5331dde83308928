package dev.pando.core.wire;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// Gives a field that you add its value in the data and the messages of earlier builds.
///
/// ```java
/// record Price(long cents, @WireDefault("EUR") String currency) {}
/// ```
///
/// It works for text, numbers, booleans, enums, JDK values and classes with a [ValueCodec]. Write the value as its
/// `toString` or its codec does, such as `PT5M` for a `Duration`. A node refuses to start with an invalid one.
///
/// Without it, a missing primitive is zero or `false`, a missing `Optional` or collection is empty, a `@Nullable`
/// field is null, and any other missing field makes the value unreadable. Keep it unchanged
/// for as long as stored data may lack the field.
///
/// @since 0.5
@Documented
@Target({ElementType.RECORD_COMPONENT, ElementType.FIELD})
@Retention(RetentionPolicy.RUNTIME)
public @interface WireDefault {
    String value();
}
