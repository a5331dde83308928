package dev.pando.sql.internal.entities;

import dev.pando.core.StateStoreException;
import dev.pando.core.TimerStore.Position;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.function.UnaryOperator;

/// The states, inboxes and shards of the entities of one cluster. Several clusters may share a database.
///
/// Fencing tokens alone make it safe: once a shard's token has risen, no operation under a former token takes effect,
/// and a later [Operation.Load] sees every one that did. Leases only keep shards from bouncing between nodes. They
/// are measured by the database's clock, and end if it is set back. [Operation.Verify] notices a restore.
///
/// Items wait by the caller's clock. Answers and rows without a state expire only when both clocks agree: their
/// retention starts at the later of the two, and ends at the earlier.
///
/// Each method blocks for a bounded time, and holds a connection only while it runs. It throws a
/// [StateStoreException] if the database is unavailable, and may have committed all the same. A read-only database
/// is unavailable, for reads too, because a standby may not have the latest token. Implementations are thread-safe.
public interface EntityStore extends AutoCloseable {

    /// One run of a node.
    ///
    /// @param id random, and not 0
    record Holder(long id, String node) {

        public static final int LANE_MAX = 15;

        /// The holder under which a *lane* stores its [Checkpoint]. Transactions of different lanes run concurrently.
        /// Leases and shards belong to lane 0. This is a stored format.
        public Holder inLane(int lane) {
            return new Holder(id + lane, node);
        }
    }

    /// Stores the number of shards unless one is stored, and returns the stored number. Many nodes may call this
    /// at once.
    int shards(int proposed);

    /// Returns the cluster's epoch, which is never [Checkpoint#NO_EPOCH]. A holder calls this before its first
    /// [Operation.Verify], and after a [Result.Rewound]. It creates the cluster and its shards again if they are
    /// missing.
    ///
    /// @param newEpoch is stored if [Checkpoint#needsNewEpoch] says so
    long join(Holder holder, int shards, Checkpoint synced, long newEpoch);

    /// Runs the operations in one transaction, and returns their results in the same order.
    ///
    /// Acquisitions and releases apply after all other operations, in their order. No entity has two operations
    /// with a current token in one call.
    ///
    /// @throws StateStoreException that is not temporary if the database refuses one of the operations. Nothing was
    ///     committed then
    List<Result> execute(Holder holder, Instant now, List<Operation> operations);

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
    void announce(Holder holder, Member.Profile profile);

    /// The holders that have a current lease.
    List<Member> members();

    /// The log of builds, from the entry after this number on.
    List<Deployment> deployments(int after);

    /// Appends to the log of builds, and returns `false` if the entry's number is not the next one.
    boolean append(Deployment next);

    /// Lists the items with numbers above `after`, in ascending order. The page also ends at
    /// [Operation.Load#BYTES_MAX], so only an empty one is the last.
    List<StoredItem> items(long after, int max);

    /// No stored item has a higher number.
    long lastItem();

    /// Replaces the payloads of those items that are still stored, and returns their number. Each keeps its place,
    /// its due time and its attempts. This needs no token, because nothing else changes a payload.
    int rewrite(List<StoredItem.Rewrite> rewrites);

    /// Stores packets for other holders, and deletes and returns those for this one that have not expired, within
    /// the limits of [Packet]. On PostgreSQL this takes one round trip.
    ///
    /// A packet is returned at most once. It is lost if this throws, and may be lost if the database crashes.
    List<Packet> exchange(Holder holder, List<Packet> sent);

    /// Deletes a bounded number of expired packets, and returns whether any packets are left.
    boolean purgePackets();

    /// Ends the holder's lease, so that others can take its shards at once.
    void leave(Holder holder);

    /// Lists entities with available messages or timers, in shards that this holder has or that nobody holds. The
    /// work for one page is bounded, so a page can be short and still have a successor.
    ///
    /// @param after [DuePage#next] of the previous page; empty for the first page. An item's position has the time
    ///     until which it has waited, or else that of its commit
    DuePage due(Holder holder, Instant now, Optional<Position> after, int max);

    /// One page of the entities that have due items.
    ///
    /// @param entities without duplicates
    /// @param next empty on the last page
    /// @param first where the page has met its first due item, of whichever holder; empty if it has met none
    record DuePage(List<Key> entities, Optional<Position> next, Optional<Instant> first) {}

    /// Describes the jobs and actions. The work grows with those that run, and not with those that wait.
    ///
    /// @param sizeMax up to which it counts each queue; 0 not to count
    JobSurvey jobs(Instant now, int sizeMax);

    /// Lists the ids of a kind's entities that have a state, in the order of their UTF-8 bytes.
    List<String> ids(String kind, Optional<String> after, int max);

    /// As [#ids], with the states. The page also ends at [Operation.Load#BYTES_MAX], so only an empty one is the last.
    SequencedMap<String, byte[]> states(String kind, Optional<String> after, int max);

    /// Lets a transaction of the application store messages. They take no lock on a shard.
    ///
    /// @throws IllegalArgumentException if the connection does not reach this store's tables
    Sender sender(Connection connection, String name) throws SQLException;

    /// Stores messages on the application's connection, and never commits.
    @FunctionalInterface
    interface Sender {
        void send(Key receiver, byte[] payload, String trace, Instant now) throws SQLException;
    }

    /// Whether the calling thread has a transaction open that keeps this store from committing.
    default boolean isLockedByCurrentThread() {
        return false;
    }

    /// The kinds that have a stored state or an item. The work does not grow with the number of entities.
    SortedSet<String> kinds();

    /// Reads an entity without a token. Its items are those of one moment.
    EntitySnapshot snapshot(Key entity, EntitySnapshot.Limits limits);

    /// Lists the idempotency keys of an entity's stored answers from `first` on, in ascending order.
    List<String> answerKeys(Key entity, String first, int max);

    /// Lists the dead letters with numbers above `after`, in ascending order.
    default List<Dead> deadLetters(long after, int max) {
        return deadLetters(after, max, Integer.MAX_VALUE);
    }

    /// As [#deadLetters(long, int)], and cuts each payload off after so many bytes.
    List<Dead> deadLetters(long after, int max, int payloadBytes);

    /// The latest dead letters, up to `max` for each kind and type. It cuts each payload off after so many bytes.
    List<Dead> latestDeadLetters(int max, int payloadBytes);

    /// A dead letter of an entity.
    ///
    /// @param time of the last failure
    /// @param queue the class of a job or an action, if that is stored
    record Dead(Key entity, Item item, Instant time, String error, String queue) {}

    /// Makes a dead letter available again, with no failed attempts, and returns whether there was one.
    default boolean retryDeadLetter(long number) {
        return retryDeadLetters(List.of(number)) == 1;
    }

    /// As [#retryDeadLetter], for at least one number. Returns how many there were.
    int retryDeadLetters(List<Long> numbers);

    /// Deletes a dead letter, and returns whether there was one.
    boolean discardDeadLetter(long number);

    /// Deletes a bounded number of expired answers, of what holders left behind long ago, and of rows without a
    /// state that were last written before `rowsBefore`. Many nodes may call this at once.
    ///
    /// @return whether more may be left
    boolean purge(Instant now, Instant rowsBefore);

    /// Continues the cluster's pass over all rows by one page, and replaces their headers. A row that is written
    /// meanwhile stays as it is. Many nodes may call this at once.
    ///
    /// @param pause from the end of one pass to the start of the next
    /// @param change returns its argument to keep a header
    /// @return whether this node should go on with the next page
    boolean sweepHeaders(Duration pause, UnaryOperator<byte[]> change);

    /// What waits in the whole cluster, for meters.
    ///
    /// @param deadLettersMax up to which it counts them
    /// @param retired the kinds whose items are never late
    Backlog backlog(Instant now, long deadLettersMax, Set<String> retired);

    /// The work that waits in the store, and the shards of each node.
    ///
    /// @param oldest for each type with an item that is due and no dead letter, the earliest [Item#due]
    /// @param shards the number of shards of each node with a lease
    /// @param oldSnapshot describes a session that keeps the database from removing handled items
    record Backlog(
            SortedMap<Item.Type, Instant> oldest,
            long deadLetters,
            SortedMap<String, Integer> shards,
            Optional<String> oldSnapshot) {}

    /// Does not close the data source.
    @Override
    void close();
}
