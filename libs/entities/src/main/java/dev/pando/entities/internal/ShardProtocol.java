package dev.pando.entities.internal;

import dev.pando.core.Call;
import dev.pando.core.Cast;
import dev.pando.sql.internal.entities.Key;
import java.util.List;
import java.util.Optional;

/// The messages that a [Shard] gets from any node. The user's values in them are serialized already.
sealed interface ShardProtocol {

    /// One attempt to have an entity handle requests.
    ///
    /// @param requests one for a call, any number if they are one-way, and an empty one for a deletion
    /// @param callers the entities whose handlers wait for this call, as [Key#toString]
    /// @param timeoutNanos after which the caller has gone
    record Invoke(
            Key key,
            Mode mode,
            List<byte[]> requests,
            RequestId id,
            Optional<String> idempotencyKey,
            List<String> callers,
            long timeoutNanos)
            implements ShardProtocol, Call<Answer> {

        Invoke with(Key otherKey, long otherTimeoutNanos) {
            return new Invoke(otherKey, mode, requests, id, idempotencyKey, callers, otherTimeoutNanos);
        }
    }

    /// The entity may have available items in its inbox.
    record Wake(Key key) implements ShardProtocol, Cast {}

    enum Mode {
        CALL,
        ONE_WAY,
        DELETE
    }

    /// Identifies a request in all its attempts, see [Header].
    ///
    /// @param caller one run of a node
    /// @param number of the first request in an [Invoke]; the others follow
    /// @param lowestOpen the caller waits for no request to this entity with a lower number
    /// @param inDoubt whether an earlier attempt may have taken effect, or may still do so
    record RequestId(long caller, long number, long lowestOpen, boolean inDoubt) {}

    sealed interface Answer {}

    /// The final outcome of a request.
    sealed interface Outcome extends Answer {}

    /// The serialized answer to a request that has succeeded.
    ///
    /// @param value empty if the request has no answer
    @SuppressWarnings("ArrayRecordComponent") // nobody compares them
    record Value(byte[] value) implements Outcome {
        static final Value NONE = new Value(new byte[0]);
    }

    /// The reason why a request has failed.
    ///
    /// @param rejected whether the request is at fault, and not the handler
    /// @param stackTrace may be empty
    record Failure(boolean rejected, String message, String stackTrace) implements Outcome {}

    /// The caller should try again.
    ///
    /// @param inDoubt whether this attempt may have taken effect
    record Unavailable(String cause, boolean inDoubt) implements Answer {}

    /// This attempt did nothing, because the entity no longer knows whether it has handled such a low number.
    record Forgotten(long lowestAccepted) implements Answer {}
}
