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
/// Keys are records or JDK values with proper `equals`. All registries have this interface. They differ in which
/// node decides on a claim, and in their behaviour during a partition: `LocalRegistry` for one node,
/// `HordeRegistry` for names that stay available, `GlobalRegistry` for names that a majority grants.
public interface Registry {

    /// Claims a key for a process. The node of that process handles the claim. A key is freed when its process
    /// ends.
    ///
    /// @throws ExitException with `NoProcess` when the process has ended, or `NoConnection` when its node is out
    ///     of reach
    Registration register(Object key, Pid pid, Object value);

    /// As [#register(Object, Pid, Object)], without a value: [#value] is then an empty string.
    default Registration register(Object key, Pid pid) {
        return register(key, pid, "");
    }

    /// Gives up a key. Nothing happens unless this process holds it.
    void unregister(Object key, Pid pid);

    /// The holder, as this node knows it. Reads local memory and never blocks.
    Optional<Pid> lookup(Object key);

    /// The value given with the key.
    Optional<Object> value(Object key);

    /// How many keys are held, as this node knows it.
    int count();

    /// A destination that resolves to the current holder of the key, for any method that takes a [Dest].
    default Via via(Object key) {
        return new Via(this, key);
    }
}
