package dev.pando.horde.internal.registry;

import dev.pando.core.Token;
import dev.pando.core.wire.Payload;
import dev.pando.core.wire.WireName;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// Values that belong to a registry as a whole, replicated to all nodes. The value with the latest token wins. A
/// deletion is an entry without a value. The server alone changes the table, all threads read it.
final class MetaTable {

    private final ConcurrentHashMap<Object, Meta> metas = new ConcurrentHashMap<>();

    /// @param value empty after a deletion
    @WireName("dev.pando.horde.MetaTable$Meta")
    record Meta(Payload key, Optional<Payload> value, Token token) {}

    Optional<Object> get(Object key) {
        return Optional.ofNullable(metas.get(key)).flatMap(Meta::value).map(Payload::value);
    }

    /// The timestamp that the next value of a key must exceed.
    long lastStamp(Object key) {
        @Nullable Meta known = metas.get(key);
        return known == null ? 0 : known.token().stamp();
    }

    /// Adds a value, unless the table has a later one already. Returns whether it was added.
    boolean put(Meta meta) {
        Object key = meta.key().value();
        Meta known = metas.get(key);
        boolean later = known == null || meta.token().compareTo(known.token()) > 0;
        if (later) {
            metas.put(key, meta);
        }
        return later;
    }

    Collection<Meta> all() {
        return List.copyOf(metas.values());
    }

    /// Drops the deletion markers that are older than the timestamp.
    void forget(long before) {
        metas.values().removeIf(meta -> meta.value().isEmpty() && meta.token().stamp() < before);
    }
}
