package dev.pando.sql.internal.entities;

/// The address of an entity. The texts contain no control characters.
///
/// @param shard follows from the kind and the id
public record Key(int shard, String kind, String id) {

    /// The maximum length in UTF-8 bytes of a kind, an id, a timer's name and an idempotency key.
    public static final int TEXT_BYTES_MAX = 800;

    @Override
    public String toString() {
        return kind + "/" + id;
    }
}
