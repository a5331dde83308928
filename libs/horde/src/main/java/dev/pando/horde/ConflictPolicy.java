package dev.pando.horde;

import dev.pando.core.RegistryEntry;
import dev.pando.horde.internal.registry.AgePolicy;
import dev.pando.horde.internal.registry.MergingPolicy;
import java.util.function.BinaryOperator;

/// Decides which of two processes keeps a name that both have registered, on two nodes at once or on two sides of
/// a partition. Each of the two registrations is a *claim*.
///
/// ```java
/// HordeRegistry carts = HordeRegistry.of(cluster, "carts", ConflictPolicy.keepNewest());
/// ```
///
/// Each node evaluates the policy on its own, possibly several times, and all must reach the same result. So give
/// all nodes the same policy, and let it depend only on the two claims. The process that loses the name is
/// notified once, by its own node. Between two copies of one worker, its [DistributedSupervisor] decides instead.
@FunctionalInterface
public interface ConflictPolicy {

    /// Chooses one of two claims.
    ///
    /// @param older the claim with the lower token
    /// @return one of the two. Anything else, or an exception, is logged, and the older claim stays.
    RegistryEntry keep(RegistryEntry older, RegistryEntry newer);

    /// Combines the values of both claims. It is called on the node of the process that keeps the name. If that
    /// node sees the same conflict again before the loser was notified, it calls this method again. So the merge
    /// must be idempotent.
    ///
    /// @return the new value of the name
    default Object merge(RegistryEntry kept, RegistryEntry lost) {
        return kept.value();
    }

    /// Keeps the older claim. So a process that held the name before a partition keeps it. This is the default.
    static ConflictPolicy keepOldest() {
        return AgePolicy.KEEP_OLDEST;
    }

    /// Keeps the newer claim, for processes that replace others on purpose.
    static ConflictPolicy keepNewest() {
        return AgePolicy.KEEP_NEWEST;
    }

    /// Keeps the older claim and combines the values of both.
    ///
    /// @param values must be commutative and idempotent
    static ConflictPolicy merging(BinaryOperator<Object> values) {
        return new MergingPolicy(values);
    }
}
