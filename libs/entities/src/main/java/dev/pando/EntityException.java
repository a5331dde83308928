package dev.pando;

import org.jspecify.annotations.Nullable;

/// A request to an entity has failed. The message names the entity, the cause and the remedy.
public final class EntityException extends RuntimeException {

    private static final long serialVersionUID = 1;

    /// Why the request has failed, and whether it took effect.
    public enum Reason {
        /// The request cannot be handled as it is: it is not serializable, for instance. Nothing has changed.
        REJECTED,
        /// The handler has thrown an exception or was ended, its result cannot be stored, or one of its writes has
        /// failed. Nothing has changed.
        FAILED,
        /// The entity or the database could not be reached in time, or the entity is overloaded. This call has
        /// changed nothing, so you can try again. An earlier call with an unknown outcome may still take
        /// effect.
        UNAVAILABLE,
        /// No answer came in time, and the request may take effect. Repeat it only if you made it with
        /// [Pando#callOnce], and with the same key.
        UNKNOWN_OUTCOME
    }

    private final Reason reason;

    public EntityException(Reason reason, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.reason = reason;
    }

    public Reason reason() {
        return reason;
    }
}
