package dev.pando.horde.internal.registry;

import dev.pando.core.wire.Payload;
import dev.pando.core.wire.WireName;
import dev.pando.horde.internal.WorkerIds;

/// A change of one name, as the server of its node sends it to others.
sealed interface NameChange {

    Payload key();

    /// The timestamp in the token of the registration.
    long stamp();

    /// The version of the change in the log of that server.
    long version();

    /// A process of the server's node holds the name with this value.
    ///
    /// @param serial the serial number in the process's pid
    /// @param worker see [WorkerIds]
    @WireName("dev.pando.horde.NameChange$Held")
    record Held(Payload key, long stamp, long version, long serial, Payload value, long worker) implements NameChange {}

    /// The name is no longer registered to the process.
    sealed interface Ended extends NameChange {}

    /// The process has given the name up, or has ended.
    @WireName("dev.pando.horde.NameChange$GivenUp")
    record GivenUp(Payload key, long stamp, long version) implements Ended {}

    /// The registration has lost a conflict. The change includes its value, because the winner's node has to merge
    /// that value and may never have seen it.
    @WireName("dev.pando.horde.NameChange$Lost")
    record Lost(Payload key, long stamp, long version, long serial, Payload value, long worker) implements Ended {}

    static NameChange of(LogEntry entry) {
        Payload key = new Payload(entry.key);
        return switch (entry) {
            case Grant grant ->
                new Held(key, grant.stamp, grant.version, grant.pid.serial(), new Payload(grant.value), grant.worker);
            case NameTombstone tombstone -> {
                Grant lost = tombstone.lost;
                yield lost == null
                        ? new GivenUp(key, tombstone.stamp, tombstone.version)
                        : new Lost(
                                key,
                                tombstone.stamp,
                                tombstone.version,
                                lost.pid.serial(),
                                new Payload(lost.value),
                                lost.worker);
            }
        };
    }
}
