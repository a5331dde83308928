package dev.pando.core;

import java.util.Optional;

/// Finds processes by keys instead of pids.
///
/// ```java
/// Registry carts = LocalRegistry.of(node, "carts");
/// Pid cart = node.spawn(() -> IO.println(Self.receive(String.class)));
/// carts.register("ada", cart);
/// node.send(carts.via("ada"), "hello");
/// ```
///
/// Keys are records or JDK values with proper `equals`. All registries have this interface. Each says who decides
/// on a claim, and what a claim means during a partition: `LocalRegistry` for one node, `HordeRegistry` for names
/// that stay available, `GlobalRegistry` for names that a majority grants.
public interface Registry {

    /// Claims a key for a process; routed to the node of the process. A key is freed when its process ends.
    ///
    /// @throws ExitException with `NoProcess` when the process has ended, or `NoConnection` when its node is out
    ///     of reach
    Registration register(Object key, Pid pid, Object value);

    /// As [#register(Object, Pid, Object)], without a value of its own: [#value] is then an empty text.
    default Registration register(Object key, Pid pid) {
        return register(key, pid, "");
    }

    /// Gives up a key. Nothing happens unless this process holds it.
    void unregister(Object key, Pid pid);

    /// The holder as this node knows it; never leaves the node, never blocks.
    Optional<Pid> lookup(Object key);

    /// The value given with the key.
    Optional<Object> value(Object key);

    /// How many keys are held, as this node knows it.
    int count();

    /// Whoever holds the key, as a destination for every verb.
    default Via via(Object key) {
        return new Via(this, key);
    }
}
