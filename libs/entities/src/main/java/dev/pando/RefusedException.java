package dev.pando;

import static java.util.Objects.requireNonNull;

import dev.pando.entities.internal.base.Refusals;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// An entity's expected "no" to a request. Throw it in a handler or in a write: nothing changes, and the caller gets
/// one with the same message and value, on any node.
///
/// ```java
/// enum Reason { OVERDRAWN, FROZEN }
///
/// var refused = new RefusedException("the balance is too low", Reason.OVERDRAWN);
/// Reason reason = refused.value(Reason.class).orElseThrow();
/// ```
///
/// A refused call is no error in logs, meters or health, and [Pando#callOnce] repeats the refusal for its key. Nobody
/// waits for a message or a timer, so a refused one becomes a [DeadLetter] at once, which holds nothing back. A refused
/// [Pando#send] is logged. In a job, this is an exception like any other.
///
/// @since 0.5
public final class RefusedException extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final transient @Nullable Object value;

    /// A refusal with a message for the caller. Spring MVC shows it to the client.
    public RefusedException(String message) {
        super(requireNonNull(message, "message"));
        this.value = null;
    }

    /// A refusal with a value that the caller's code can act on.
    ///
    /// @param value serializable and not generic, such as an enum constant or a record. You need not list its type
    public RefusedException(String message, Object value) {
        super(requireNonNull(message, "message"));
        this.value = requireNonNull(value, "value");
    }

    /// The value of this refusal; empty unless it has one of this type.
    ///
    /// @param type the value's class, or its sealed interface
    public <T> Optional<T> value(Class<T> type) {
        return value instanceof Refusals.Received received && type != Refusals.Received.class
                ? received.as(type)
                : Optional.ofNullable(value).filter(type::isInstance).map(type::cast);
    }
}
