package dev.pando.horde.internal.registry;

import dev.pando.core.Pid;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The names that callers on this node find: those of all logs whose servers can be reached. The server alone
/// changes it, except for [#ended]. All threads read it.
interface NameIndex {

    /// Claims of one key, of which only the winner stays.
    record Contest(Grant winner, List<Grant> losers) {}

    /// Is told by the server when a name becomes visible on this node, and when it ceases to be.
    interface Listener {
        void registered(Grant grant);

        void unregistered(Grant grant);
    }

    /// Whether the winner of a conflict takes over the values of the losers.
    boolean merges();

    /// Whether the first of two claims of one key stays.
    boolean beats(Grant claim, Grant other);

    /// Adds a claim. Returns the outcome if it is one of several, and only one can stay.
    Optional<Contest> add(Grant grant);

    /// Removes a claim, if it is there.
    void remove(Grant grant);

    /// Replaces a claim by the same one with another value.
    void replace(Grant former, Grant now);

    /// Hides the claim of a process of this node, which calls this as it ends. So the name is free before anybody
    /// learns of the end, however busy the server is.
    ///
    /// @return the claim, or empty if it has ended before
    Optional<Grant> ended(Object key, Pid pid, long stamp);

    /// A claim of the key that [#ended] has hidden and the server has not removed yet. Always empty if a key can
    /// have many holders, since nobody waits for it then.
    Optional<Grant> ending(Object key);

    /// A new server takes over. Removes the claims that [#ended] has hidden since the former one stopped.
    void restart();

    /// A claim of a log, whether callers find it or not.
    @Nullable
    Grant find(NameLog log, Object key, long stamp);

    /// The claim with its current value, if callers find it. Safe for all threads.
    @Nullable
    Grant current(Grant claim);

    /// The claims of one log under a key.
    List<Grant> find(NameLog log, Object key);

    /// All claims that callers find, in no order.
    Stream<Grant> all();

    int size();
}
