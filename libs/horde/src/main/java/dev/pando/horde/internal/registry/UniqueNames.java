package dev.pando.horde.internal.registry;

import dev.pando.cluster.Cluster;
import dev.pando.core.LocalRegistry;
import dev.pando.core.Name;
import dev.pando.core.Pid;
import dev.pando.core.Registration;
import dev.pando.core.Registry;
import dev.pando.core.Token;
import dev.pando.core.Via;
import dev.pando.horde.ConflictPolicy;
import dev.pando.horde.HordeRegistry;
import dev.pando.horde.internal.registry.RegistryProtocol.Claimed;
import dev.pando.horde.internal.registry.RegistryProtocol.Updated;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// The names of a [HordeRegistry]: each key has one holder.
public final class UniqueNames extends ReplicatedNames {

    private final Registry registry;
    private final ConflictPolicy policy;
    private final UniqueIndex index;

    /// @param registry the public registry object
    public UniqueNames(Cluster cluster, String name, ConflictPolicy policy, Registry registry) {
        super(cluster, name, serverOf(name));
        this.registry = registry;
        this.policy = policy;
        this.index = new UniqueIndex(policy, watch());
    }

    static Name serverOf(String registry) {
        return new Name("pando.registry." + registry);
    }

    public Registration register(Object key, Pid pid, Object value) {
        requireSerializable(key, value);
        return switch (claim(key, pid, value)) {
            case Claimed.Taken(Pid holder) -> new Registration.Taken(holder);
            case Claimed.Refused refused -> throw refused(refused);
            case Claimed.Granted(Pid _, long stamp, long _, long _) ->
                new Registration.Registered(new Token(stamp, pid.node(), pid.incarnation()));
        };
    }

    public Optional<LocalRegistry.Updated> update(Object key, Pid pid, UnaryOperator<Object> change) {
        while (true) {
            Grant grant = index.holder(key);
            if (grant == null || !grant.pid.equals(pid)) {
                return Optional.empty();
            }
            Object value = Objects.requireNonNull(change.apply(grant.value), "the value of a key is null");
            requireSerializable(key, value);
            switch (update(grant, value)) {
                case Updated.Done _ -> {
                    return Optional.of(new LocalRegistry.Updated(value, grant.value));
                }
                case Updated.Ended _ -> {
                    return Optional.empty();
                }
                case Updated.Changed _, Updated.Unsendable _ -> {}
            }
        }
    }

    public Optional<Pid> lookup(Object key) {
        Grant holder = index.holder(key);
        return holder == null ? Optional.empty() : Optional.of(holder.pid);
    }

    public Optional<Object> value(Object key) {
        Grant holder = index.holder(key);
        return holder == null ? Optional.empty() : Optional.of(holder.value);
    }

    public int count() {
        return index.size();
    }

    @Override
    NameIndex index() {
        return index;
    }

    @Override
    Optional<Grant> holder(Object key) {
        return Optional.ofNullable(index.holder(key));
    }

    @Override
    Object held(Object key, Token token) {
        return registry.via(key);
    }

    @Override
    @SuppressWarnings("ReferenceEquality")
    Stream<Grant> granted(Pid pid, Object held) {
        return held instanceof Via(Registry of, Object key) && of == registry
                ? Optional.ofNullable(index.holder(key)).filter(grant -> grant.pid.equals(pid)).stream()
                : Stream.empty();
    }

    @Override
    String policy() {
        return switch (policy) {
            case AgePolicy known -> known.name();
            case MergingPolicy _ -> "MERGING";
            default -> "CUSTOM";
        };
    }

    @Override
    Object merge(Grant kept, Grant lost) {
        return policy.merge(kept.entry(), lost.entry());
    }
}
