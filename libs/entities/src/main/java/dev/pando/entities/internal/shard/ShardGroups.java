package dev.pando.entities.internal.shard;

import dev.pando.entities.internal.upgrade.StoredReader;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/// The shard groups that one node runs. Its shards find their group here, as a resource of the node. All groups are
/// added before the node's processes start.
public final class ShardGroups {

    private final List<ShardGroup> groups = new CopyOnWriteArrayList<>();

    public void add(ShardGroup group) {
        groups.add(group);
    }

    /// The regional one comes first.
    public List<ShardGroup> all() {
        return Collections.unmodifiableList(groups);
    }

    /// The group of a region, or the global one, if this node runs it.
    public Optional<ShardGroup> of(String region) {
        for (ShardGroup group : groups) {
            if (group.region().equals(region)) {
                return Optional.of(group);
            }
        }
        return Optional.empty();
    }

    /// The reader of a region's group, or else of this node's first one, which has the same kinds if it is regional.
    public StoredReader readerFor(String region) {
        return of(region).orElseGet(() -> all().iterator().next()).reader();
    }
}
