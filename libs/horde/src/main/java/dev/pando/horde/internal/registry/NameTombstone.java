package dev.pando.horde.internal.registry;

import org.jspecify.annotations.Nullable;

/// Records in a [NameLog] that a name was given up.
final class NameTombstone extends LogEntry {

    /// The registration, if it has lost a conflict and the winner is to merge its value.
    final @Nullable Grant lost;

    NameTombstone(Object key, long stamp, long version, @Nullable Grant lost) {
        super(key, stamp, version);
        this.lost = lost;
    }
}
