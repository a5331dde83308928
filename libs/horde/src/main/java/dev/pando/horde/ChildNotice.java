package dev.pando.horde;

import dev.pando.core.Notice;

/// A change of a child, which a [DistributedSupervisor] sends to its listeners. See
/// [DistributedSupervisor#listen].
///
/// The notices of one child come in the order in which the listener's node learned of the changes. Changes within
/// a few milliseconds can reach other nodes as one.
public sealed interface ChildNotice extends Notice {

    /// The name of the supervisor.
    String supervisor();

    /// The child as it is now, or as it was last.
    Child child();

    /// The child is new, or its state, its owner or its process has changed.
    record Changed(String supervisor, Child child) implements ChildNotice {}

    /// The child has ended permanently, or was terminated.
    record Gone(String supervisor, Child child) implements ChildNotice {}
}
