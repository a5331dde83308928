package dev.pando.horde;

import dev.pando.cluster.Cluster;
import dev.pando.core.ExitException;
import dev.pando.core.Pid;
import dev.pando.core.RegistryEntry;
import dev.pando.horde.internal.registry.DuplicateNames;
import dev.pando.horde.internal.registry.ReplicatedNames;
import java.util.List;
import java.util.function.Consumer;

/// Registers any number of processes under a key, such as the subscribers of a topic, and finds them from every
/// node of a cluster.
///
/// ```java
/// HordeDuplicateRegistry topics = HordeDuplicateRegistry.of(cluster, "topics");
/// node.start(Supervisor.of(Strategy.REST_FOR_ONE, cluster, topics));
/// topics.register("alerts", node.spawn(() -> IO.println(Self.receive(String.class))), "mail");
/// topics.dispatch("alerts", all -> all.forEach(entry -> node.send(entry.pid(), "hello")));
/// ```
///
/// A process can have several entries under one key, each with its own value. The node of a process decides on the
/// entries of that process, and replicates them to the other nodes within milliseconds.
///
/// There are no conflicts. During a partition each side finds its own processes, and afterwards both find all.
public final class HordeDuplicateRegistry extends ReplicatedEntries {

    private final DuplicateNames names;

    private HordeDuplicateRegistry(Cluster cluster, String name) {
        names = new DuplicateNames(cluster, name);
    }

    @Override
    ReplicatedNames names() {
        return names;
    }

    /// Makes a registry. Start it with its [#childSpec].
    public static HordeDuplicateRegistry of(Cluster cluster, String name) {
        return new HordeDuplicateRegistry(cluster, name);
    }

    /// Makes a registry and starts it, outside of any supervision tree.
    public static HordeDuplicateRegistry start(Cluster cluster, String name) {
        HordeDuplicateRegistry registry = of(cluster, name);
        registry.start();
        return registry;
    }

    /// Adds an entry for a process. The process may have other entries under this key already. The node of the
    /// process decides; if that is another node, this blocks for a round trip. When this returns, [#lookup] on
    /// this node finds the entry.
    ///
    /// @throws ExitException with `NoProcess` if the process has ended, `NoConnection` if its node cannot be
    ///     reached, or `Timeout` if its node does not answer. After a `Timeout` the entry may have been added.
    /// @throws dev.pando.core.wire.WireException if the key or the value cannot be sent
    public RegistryEntry register(Object key, Pid pid, Object value) {
        return names.register(key, pid, value);
    }

    /// Removes all entries of a process under a key.
    @Override
    public void unregister(Object key, Pid pid) {
        names.unregister(key, pid);
    }

    /// All entries of a key at one moment, ordered by their tokens.
    public List<RegistryEntry> lookup(Object key) {
        return names.lookup(key);
    }

    /// The values of one process under a key, ordered by their tokens.
    public List<Object> values(Object key, Pid pid) {
        return names.values(key, pid);
    }

    /// Calls the action with the entries of a key, in the calling thread. Does nothing if there are none. A slow
    /// action blocks no other caller.
    public void dispatch(Object key, Consumer<? super List<RegistryEntry>> action) {
        List<RegistryEntry> found = lookup(key);
        if (!found.isEmpty()) {
            action.accept(found);
        }
    }

    /// The number of entries. Scans all keys.
    public int count() {
        return names.count();
    }
}
