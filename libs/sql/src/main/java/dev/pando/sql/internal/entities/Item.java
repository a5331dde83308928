package dev.pando.sql.internal.entities;

import java.time.Instant;

/// A stored message, timer or action. It belongs to the entity that will handle it: a message to its receiver, a
/// timer or an action to the entity that created it. A job has the type of an action. Neither is part of an inbox: any
/// holder may [claim][Operation.Claim] them.
///
/// An item is *available* unless it is a dead letter, or has to wait:
///
/// - A timer waits until it is due. New messages and actions never wait for a clock.
/// - An item that has failed or was postponed waits until the time given then.
/// - A message waits while an earlier one with the same sender and receiver is not available. If that one has
///   failed or was postponed, a store may let it wait until that one is gone.
///
/// @param number unique, never reused, and rising in the order in which one entity creates items
/// @param name the sender of a message, usually as [Key#toString], the name of a timer, or the id of an action
/// @param due the due time of a timer; otherwise the time of the commit
/// @param attempts how many attempts have failed
/// @param trace the context of the trace in which it was stored; empty if there was none
@SuppressWarnings("ArrayRecordComponent") // nobody compares them
public record Item(long number, Type type, String name, Instant due, byte[] payload, int attempts, String trace) {

    public Item withAttempts(int failed) {
        return new Item(number, type, name, due, payload, failed, trace);
    }

    public enum Type {
        MESSAGE,
        TIMER,
        ACTION
    }
}
