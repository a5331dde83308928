package dev.pando.sql.internal.entities;

import java.time.Instant;
import java.util.Optional;

/// The outcome of an attempt to handle an [Item]. A settlement of an item that is gone changes nothing.
public sealed interface Settlement {

    long number();

    /// Deletes the item.
    record Done(long number) implements Settlement {}

    /// Makes the item wait, unless it is a dead letter or its number of failed attempts is another one by now.
    record Postponed(long number, int attempts, Instant until) implements Settlement {}

    /// Records a failure.
    ///
    /// @param attempts the new number of failed attempts
    /// @param retryAt empty to make the item a dead letter
    /// @param error at most 1,000 characters, without control characters
    record Failed(long number, int attempts, Optional<Instant> retryAt, String error) implements Settlement {}

    /// Replaces a message by a dead letter with a new number and a sender of its own, which holds no message back.
    record SetAside(long number, String sender, int attempts, String error) implements Settlement {}
}
