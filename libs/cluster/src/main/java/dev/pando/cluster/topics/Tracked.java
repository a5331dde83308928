package dev.pando.cluster.topics;

import org.jspecify.annotations.Nullable;

/// One entry of a [Presence], such as one browser tab. Thread-safe.
///
/// @param <V> the type of its value
public final class Tracked<V> implements AutoCloseable {

    private final Presence<V> presence;
    private final PresenceTable table;
    private final long id;
    private final String key;
    private final @Nullable ProcessBinding binding;

    Tracked(Presence<V> presence, PresenceTable table, long id, String key, @Nullable ProcessBinding binding) {
        this.presence = presence;
        this.table = table;
        this.id = id;
        this.key = key;
        this.binding = binding;
    }

    public String key() {
        return key;
    }

    /// Replaces the entry's value, which becomes the value of its key.
    ///
    /// @return `false` if the entry was removed; it does not return
    /// @throws dev.pando.core.wire.WireException if the value is not serializable or too large
    public boolean update(V value) {
        return table.update(id, presence.serialize(key, value));
    }

    /// Removes the entry. Its key stays present if it has another one. Closing again does nothing.
    @Override
    public void close() {
        table.untrack(id);
        if (binding != null) {
            binding.unbind();
        }
    }

    @Override
    public String toString() {
        return "Tracked[" + key + " in " + presence + "]";
    }
}
