package dev.pando.entities.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pando.Entity;
import dev.pando.RegionalEntity;
import dev.pando.core.Protocols;
import dev.pando.core.wire.ValueCodec;
import dev.pando.sql.internal.entities.Key;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/// The kinds of entity that a node knows.
final class Kinds {

    private final Map<String, Kind> byName = new LinkedHashMap<>();
    private final Map<Class<?>, Kind> byType = new LinkedHashMap<>();
    private final List<Class<?>> protocols = new ArrayList<>();
    private final List<ValueCodec<?>> valueCodecs;
    private final Map<String, Kind> internal = new LinkedHashMap<>();
    private final int shards;

    /// @throws IllegalArgumentException if an entity is invalid, or two have the same name
    Kinds(Settings settings) {
        this.shards = settings.shards;
        this.valueCodecs = settings.valueCodecs;
        List.of(OutboxTurn.KIND, InletTurn.KIND).forEach(name -> internal.put(name, new Kind(name)));
        for (Class<?> type : new LinkedHashSet<>(settings.types)) {
            if (Entity.class.isAssignableFrom(type)) {
                add(new Kind(type, RegionalEntity.class.isAssignableFrom(type) && !settings.regionsIgnored));
            } else {
                protocols.add(type);
            }
        }
    }

    private void add(Kind kind) {
        Kind other = byName.put(kind.name, kind);
        if (other != null) {
            throw new IllegalArgumentException(other.type.getName() + " and " + kind.type.getName()
                    + " would both be stored as '" + kind.name + "'. Rename the new one, or give it a @WireName");
        }
        byType.put(kind.type, kind);
        protocols.addAll(kind.protocols());
    }

    Protocols protocols() {
        return new Protocols(protocols, valueCodecs);
    }

    Collection<Kind> all() {
        return byName.values();
    }

    boolean hasRegional() {
        return all().stream().anyMatch(kind -> kind.regional);
    }

    boolean hasGlobal() {
        return all().stream().anyMatch(kind -> !kind.regional);
    }

    boolean isInternal(String name) {
        return internal.containsKey(name);
    }

    @Nullable
    Kind named(String name) {
        Kind kind = byName.get(name);
        return kind != null ? kind : internal.get(name);
    }

    /// @throws IllegalArgumentException if the node was started without this kind
    Kind of(Class<?> type) {
        Kind kind = byType.get(type);
        if (kind == null) {
            throw new IllegalArgumentException("this node does not know the entity " + type.getName() + ". Add "
                    + type.getSimpleName() + ".class to Pando.start on every node; in Spring Boot, add "
                    + type.getPackageName() + " to pando.packages");
        }
        return kind;
    }

    /// @throws IllegalArgumentException if the kind is unknown, or the id or the region is invalid
    Address addressOf(Entity<?, ?> entity) {
        Kind kind = of(entity.getClass());
        Key key = keyOf(kind.name, kind.id.write(entity));
        if (entity instanceof RegionalEntity<?, ?> regional) {
            String region = Settings.regionName(regional.region());
            return new Address(kind.regional ? region : Home.GLOBAL, key);
        }
        return new Address(Home.GLOBAL, key);
    }

    /// The hash is part of the stored format.
    Key keyOf(String kind, String id) {
        CRC32C hash = new CRC32C();
        hash.update((kind + "/" + id).getBytes(UTF_8));
        return new Key((int) (hash.getValue() % shards), kind, id);
    }
}
