package dev.pando.core;

/// A change that a registry reports to its listeners. The notices of one key arrive in the order of its changes.
/// Each entry causes one [Registered], and one [Unregistered] when it is removed or its process ends.
public sealed interface RegistryNotice extends Notice {

    /// The name of the registry.
    String registry();

    /// The entry that was added or removed.
    RegistryEntry entry();

    /// The entry can be found.
    record Registered(String registry, RegistryEntry entry) implements RegistryNotice {}

    /// The entry was removed; the notice has its last value. If the process has ended, this notice is sent before
    /// any [Down] or [Exit].
    record Unregistered(String registry, RegistryEntry entry) implements RegistryNotice {}
}
