package dev.pando.sql.internal.entities;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The outcome of an [Operation].
public sealed interface Result {

    record Done() implements Result {}

    /// The shard has another token.
    record Fenced() implements Result {}

    /// Earlier loads of the transaction have reached [Operation.Load#BYTES_MAX], so this one must be repeated.
    record Deferred() implements Result {}

    /// This node holds the shard.
    ///
    /// @param token positive
    /// @param since the token with which this holder took the shard, after which it has held it without a break
    record Acquired(long token, long since) implements Result {}

    /// Another node holds the shard.
    ///
    /// @param node the name of the node that holds the shard; empty while another node is taking a free one
    record Refused(String node) implements Result {}

    /// The stored state, inbox and answers of an entity.
    ///
    /// @param inbox the first available timers by due time and number, then messages by number, then actions. Of
    ///     more items than fit, those that have failed or were postponed count by the end of their wait
    /// @param answers by idempotency key
    record Loaded(Optional<Row> row, List<Item> inbox, Map<String, byte[]> answers) implements Result {}
}
