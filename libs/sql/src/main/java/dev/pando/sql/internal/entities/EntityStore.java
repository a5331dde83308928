package dev.pando.sql.internal.entities;

import dev.pando.core.StateStoreException;
import dev.pando.core.TimerStore.Position;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;

/// The states, inboxes and shards of the entities of one cluster. Several clusters may share a database.
///
/// Fencing tokens alone make it safe: once a shard's token has risen, no operation under a former token takes effect,
/// and a later [Operation.Load] sees every one that did. Leases only keep shards from bouncing between nodes. They
/// are measured by the database's clock; all other times come from the caller.
///
/// Each method blocks for a bounded time, and holds a connection only while it runs. It throws a
/// [StateStoreException] if the database is unavailable, and may have committed all the same. A read-only database
/// is unavailable, for reads too, because a standby may not have the latest token. Implementations are thread-safe.
public interface EntityStore extends AutoCloseable {

    /// How long a holder keeps its shards after a renewal.
    Duration LEASE = Duration.ofSeconds(1);

    /// One run of a node.
    ///
    /// @param id random, and not 0
    record Holder(long id, String node) {}

    /// Stores the number of shards unless one is stored, and returns the stored number. Many nodes may call this
    /// at once.
    int shards(int proposed);

    /// Runs the operations in one transaction, and returns their results in the same order.
    ///
    /// Acquisitions and releases apply after all other operations, in their order. No entity has two operations
    /// with a current token in one call.
    ///
    /// @throws StateStoreException that is not temporary if the database refuses one of the operations. Nothing was
    ///     committed then
    List<Result> execute(Holder holder, Instant now, List<Operation> operations);

    /// Renews the holder's lease, even if it has ended, and returns the shards that it has. The lease of a holder
    /// without shards need not be written.
    SortedSet<Integer> renew(Holder holder);

    /// Ends the holder's lease, so that others can take its shards at once.
    void leave(Holder holder);

    /// Lists entities with available items, in shards that this holder has or that nobody holds under a lease. The
    /// work for one page is bounded, so a page can be short and still have a successor.
    ///
    /// @param after [DuePage#next] of the previous page; empty for the first page
    DuePage due(Holder holder, Instant now, Optional<Position> after, int max);

    /// One page of the entities that have due items.
    ///
    /// @param entities without duplicates
    /// @param next empty on the last page
    record DuePage(List<Key> entities, Optional<Position> next) {}

    /// Lists the ids of a kind's entities that have a state, in the order of their UTF-8 bytes.
    List<String> ids(String kind, Optional<String> after, int max);

    /// The kinds that have a stored state or an item. The work does not grow with the number of entities.
    SortedSet<String> kinds();

    /// Lists the dead letters with numbers above `after`, in ascending order.
    List<Dead> deadLetters(long after, int max);

    /// A dead letter of an entity.
    ///
    /// @param time of the last failure
    record Dead(Key entity, Item item, Instant time, String error) {}

    /// Makes a dead letter available again, with no failed attempts, and returns whether there was one.
    boolean retryDeadLetter(long number);

    /// Deletes a dead letter, and returns whether there was one.
    boolean discardDeadLetter(long number);

    /// Deletes a bounded number of expired answers, of leases that ended long ago, and of rows without a state that
    /// were last written before `rowsBefore`. Many nodes may call this at once.
    ///
    /// @return whether more may be left
    boolean purge(Instant now, Instant rowsBefore);

    /// What waits in the whole cluster, for meters.
    Backlog backlog(Instant now);

    /// The work that waits in the store, and the shards of each node.
    ///
    /// @param oldest for each type with an item that is due and no dead letter, the earliest [Item#due]
    /// @param shards the number of shards of each node with a lease
    record Backlog(SortedMap<Item.Type, Instant> oldest, long deadLetters, SortedMap<String, Integer> shards) {}

    /// Does not close the data source.
    @Override
    void close();
}
