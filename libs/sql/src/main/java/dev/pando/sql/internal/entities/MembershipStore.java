package dev.pando.sql.internal.entities;

import dev.pando.sql.internal.entities.EntityStore.Holder;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.SortedSet;

/// The part of an [EntityStore] through which nodes know each other: their leases, builds and packets.
public interface MembershipStore {

    /// Renews the holder's lease, even if it has ended. On PostgreSQL this takes one round trip, and waits neither
    /// for a locked row nor for the disk.
    ///
    /// @param lease how long the holder keeps its shards from now
    Renewal renew(Holder holder, Duration lease);

    /// What a holder learns each time that it renews its lease.
    ///
    /// @param shards those that it has
    /// @param stored its checkpoint in the database
    /// @param time by the database's clock
    /// @param leases the current ones of all holders
    /// @param hasPackets whether [#exchange] would return any
    record Renewal(
            SortedSet<Integer> shards, Checkpoint stored, Instant time, List<Leased> leases, boolean hasPackets) {}

    /// A current lease.
    ///
    /// @param end by the database's clock. It changes with each renewal
    /// @param hasProfile whether its holder has [announced][#announce] itself
    record Leased(long holder, Instant end, boolean hasProfile) {}

    /// Adds a profile to the holder's lease, if it has one.
    void announce(Holder holder, Leaseholder.Profile profile);

    /// The holders that have a current lease.
    List<Leaseholder> members();

    /// The log of builds, from the entry after this number on.
    List<Deployment> deployments(int after);

    /// Appends to the log of builds, and returns `false` if the entry's number is not the next one.
    boolean append(Deployment next);

    /// Stores packets for other holders, and deletes and returns those for this one that have not expired, within
    /// the limits of [Packet]. On PostgreSQL this takes one round trip.
    ///
    /// A packet is returned at most once. It is lost if this throws, and may be lost if the database crashes.
    List<Packet> exchange(Holder holder, List<Packet> sent);

    /// Deletes a bounded number of expired packets, and returns whether any packets are left.
    boolean purgePackets();

    /// Ends the holder's lease, so that others can take its shards at once.
    void leave(Holder holder);
}
