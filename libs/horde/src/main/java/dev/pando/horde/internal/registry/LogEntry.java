package dev.pando.horde.internal.registry;

/// An entry of a [NameLog]: a name that is held, or one that was given up.
abstract sealed class LogEntry extends ListNode permits Grant, NameTombstone {

    final Object key;
    /// The timestamp in the token of the registration. Within one log, it distinguishes the registrations of the
    /// same key.
    final long stamp;
    final long version;

    LogEntry(Object key, long stamp, long version) {
        this.key = key;
        this.stamp = stamp;
        this.version = version;
    }
}
