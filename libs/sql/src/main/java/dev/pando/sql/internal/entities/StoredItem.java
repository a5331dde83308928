package dev.pando.sql.internal.entities;

import java.util.Optional;

/// An [Item] of any status, with the entity that it belongs to.
public record StoredItem(Key entity, Item item, boolean dead) {

    /// Another form of an item's content.
    ///
    /// @param queue that of a job or an action; empty for other items
    @SuppressWarnings("ArrayRecordComponent") // nobody compares them
    public record Rewrite(Item item, byte[] payload, Optional<String> queue) {}
}
