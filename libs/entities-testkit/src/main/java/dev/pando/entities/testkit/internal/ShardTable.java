package dev.pando.entities.testkit.internal;

import dev.pando.sql.internal.entities.EntityStore.Holder;
import dev.pando.sql.internal.entities.Leaseholder;
import dev.pando.sql.internal.entities.MembershipStore.Leased;
import dev.pando.sql.internal.entities.Operation;
import dev.pando.sql.internal.entities.Result;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// The holders and fencing tokens of the shards, and the leases of the holders.
final class ShardTable {

    private record Shard(@Nullable Holder holder, long token, long since) {}

    private static final Shard UNUSED = new Shard(null, 0, 0);

    private record Lease(Instant end, Duration duration) {}

    private final InstantSource clock;
    private final Map<Integer, Shard> shards = new TreeMap<>();
    private final Map<Holder, Lease> leases = new LinkedHashMap<>();
    private final Map<Holder, Leaseholder.Profile> profiles = new HashMap<>();

    ShardTable(InstantSource clock) {
        this.clock = clock;
    }

    ShardTable copy() {
        var copy = new ShardTable(clock);
        copy.shards.putAll(shards);
        copy.leases.putAll(leases);
        copy.profiles.putAll(profiles);
        return copy;
    }

    Result acquire(Holder holder, int number, long above) {
        Optional<Holder> rival = leaseholder(number).filter(other -> !other.equals(holder));
        if (rival.isPresent()) {
            return new Result.Refused(rival.get().node());
        }
        Shard before = shard(number);
        long token = Math.max(before.token(), above) + 1;
        long since = holder.equals(before.holder()) ? before.since() : token;
        shards.put(number, new Shard(holder, token, since));
        return new Result.Acquired(token, since, before.holder() != null && !holder.equals(before.holder()));
    }

    void release(Holder holder, int number) {
        Shard before = shard(number);
        if (holder.equals(before.holder())) {
            shards.put(number, new Shard(null, before.token() + 1, 0));
        }
    }

    long token(int number) {
        return shard(number).token();
    }

    /// Whether the token is current, and another holder has it.
    boolean isReissued(Holder holder, Operation.Guarded operation) {
        Shard shard = shard(operation.shard());
        return shard.token() == operation.token() && !holder.equals(shard.holder());
    }

    void renew(Holder holder, Duration lease) {
        leases.put(holder, new Lease(clock.instant().plus(lease), lease));
    }

    void leave(Holder holder) {
        leases.remove(holder);
        profiles.remove(holder);
    }

    void announce(Holder holder, Leaseholder.Profile profile) {
        if (leases.containsKey(holder)) {
            profiles.put(holder, profile);
        }
    }

    List<Leased> leases() {
        return leases.entrySet().stream()
                .filter(lease -> isLeased(lease.getKey()))
                .map(lease ->
                        new Leased(lease.getKey().id(), lease.getValue().end(), profiles.containsKey(lease.getKey())))
                .toList();
    }

    List<Leaseholder> members() {
        return leases.keySet().stream()
                .filter(this::isLeased)
                .map(holder -> new Leaseholder(holder, Optional.ofNullable(profiles.get(holder))))
                .toList();
    }

    SortedSet<Integer> heldBy(Holder holder) {
        SortedSet<Integer> held = new TreeSet<>();
        shards.forEach((number, shard) -> {
            if (holder.equals(shard.holder())) {
                held.add(number);
            }
        });
        return held;
    }

    /// The holder of a shard, unless its lease has ended or is from before the clock was set back.
    Optional<Holder> leaseholder(int number) {
        return Optional.ofNullable(shard(number).holder()).filter(this::isLeased);
    }

    private boolean isLeased(Holder holder) {
        return isLeased(holder, Duration.ZERO);
    }

    boolean isLeased(Holder holder, Duration grace) {
        Lease lease = leases.get(holder);
        Instant now = clock.instant();
        return lease != null
                && now.isBefore(lease.end().plus(grace))
                && !now.plus(lease.duration()).plusSeconds(1).isBefore(lease.end());
    }

    SortedMap<String, Integer> countsByNode() {
        SortedMap<String, Integer> counts = new TreeMap<>();
        for (int number : shards.keySet()) {
            leaseholder(number).ifPresent(holder -> counts.merge(holder.node(), 1, Integer::sum));
        }
        return counts;
    }

    private Shard shard(int number) {
        return shards.getOrDefault(number, UNUSED);
    }
}
