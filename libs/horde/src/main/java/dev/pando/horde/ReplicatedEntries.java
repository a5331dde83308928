package dev.pando.horde;

import dev.pando.core.Address;
import dev.pando.core.ChildSpec;
import dev.pando.core.ExitException;
import dev.pando.core.Pid;
import dev.pando.core.RegistryEntry;
import dev.pando.core.Supervisable;
import dev.pando.core.wire.WireException;
import dev.pando.horde.internal.registry.ReplicatedNames;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// The base of [HordeRegistry] and [HordeDuplicateRegistry]: queries, listeners, and values of the registry
/// itself.
///
/// Reads use the local replica and never block. The node of a process decides on its entries. When a method that
/// changes an entry returns, lookups on the caller's node see the change.
public abstract sealed class ReplicatedEntries implements Supervisable permits HordeRegistry, HordeDuplicateRegistry {

    ReplicatedEntries() {}

    /// This node's replica of the registry.
    abstract ReplicatedNames names();

    final void start() {
        names().start();
    }

    /// Runs the registry on this node. Put it after the cluster in a supervision tree. The registries of the same
    /// name on all nodes form one replicated registry.
    ///
    /// When the registry is stopped or fails, the names of this node's processes are kept for its next start.
    @Override
    public ChildSpec childSpec() {
        return names().childSpec();
    }

    /// The name of the registry, which notices to listeners contain.
    public String name() {
        return names().name();
    }

    /// The entries that match, ordered by their tokens. Scans all entries without blocking other threads. An entry
    /// that changes at the same time is returned as it was at some moment of the search.
    public List<RegistryEntry> select(Predicate<? super RegistryEntry> fits) {
        return names().select(fits);
    }

    /// How many entries match. Scans all entries.
    public int count(Predicate<? super RegistryEntry> fits) {
        return names().count(fits);
    }

    /// The distinct keys of a process, ordered by their tokens. Scans all entries for a remote process, and only
    /// its own keys for a local one.
    public List<Object> keys(Pid pid) {
        return names().keys(pid);
    }

    /// Removes the matching entries of a process, one by one. If the value of an entry changes meanwhile, the
    /// entry is tested again. Scans as many entries as [#keys] does.
    ///
    /// @return how many were removed
    /// @throws ExitException as [#unregister(Object, Pid)] does. Some entries may have been removed then.
    public int unregister(Pid pid, Predicate<? super RegistryEntry> fits) {
        return names().unregister(pid, fits);
    }

    /// Removes a key of a process. Does nothing if the process does not hold it. The node of the process decides.
    ///
    /// @throws ExitException with `NoConnection` if that node cannot be reached, `NoProcess` if it does not run
    ///     the registry, or `Timeout` if it does not answer
    public abstract void unregister(Object key, Pid pid);

    // ---- listeners

    /// Sends a [dev.pando.core.RegistryNotice] to a process of this node whenever a name becomes visible here, or
    /// ceases to be, whichever node its process is on.
    ///
    /// A listener given by name is looked up for each notice, so it can be restarted. A pid is removed when its
    /// process has ended.
    ///
    /// The notices of one key come in the order of its changes. When a conflict passes a key to another process,
    /// the notice for the loser comes first. When a process ends, that notice comes soon after its `Down`, never
    /// before.
    ///
    /// To keep a copy of the registry, call this first and [#select] then. Changes in between are in both.
    ///
    /// @throws IllegalArgumentException if the process is on another node
    public void listen(Address listener) {
        names().listen(listener);
    }

    /// Ends [#listen]. Notices that are being sent may still arrive.
    public void unlisten(Address listener) {
        names().unlisten(listener);
    }

    // ---- registry metadata

    /// A value that belongs to the registry itself, such as a setting that its users share.
    public Optional<Object> meta(Object key) {
        return names().meta(key);
    }

    /// Sets a value of the registry itself. This node finds it when this returns, the others soon after. If both
    /// sides of a partition set one, the value with the later token stays.
    ///
    /// @throws WireException if the key or the value cannot be sent
    public void putMeta(Object key, Object value) {
        names().putMeta(key, value);
    }

    /// Removes a value of the registry itself. A node that could not be reached for more than 10 minutes may
    /// bring it back.
    public void deleteMeta(Object key) {
        names().deleteMeta(key);
    }

    /// The health figures of the registry, from this node's server.
    public RegistryStatus status() {
        return names().status();
    }

    @Override
    public String toString() {
        return names().toString();
    }
}
