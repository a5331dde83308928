package dev.pando.entities.internal.shard;

import dev.pando.core.Self;
import dev.pando.entities.internal.turn.Activation;
import dev.pando.entities.internal.turn.BackgroundTurns;
import dev.pando.entities.internal.turn.BackgroundTurns.Ticket;
import dev.pando.sql.internal.entities.Key;
import java.util.LinkedHashMap;
import java.util.Map;

/// The tickets of one shard for [BackgroundTurns]. Only the shard's process uses it.
final class ShardTickets {

    private final BackgroundTurns background;

    /// Those of entities that have been woken, but are neither running nor kept in memory.
    private final Map<Key, Ticket> queued = new LinkedHashMap<>();

    private final Map<Key, Ticket> admitted = new LinkedHashMap<>();

    ShardTickets(BackgroundTurns background) {
        this.background = background;
    }

    /// Returns whether an entity may start a turn. Otherwise its ticket will arrive, or the poller wakes it again.
    boolean tryAdmit(Key key) {
        if (!admitted.containsKey(key) && !queued.containsKey(key)) {
            background
                    .request(key, Self.pid())
                    .ifPresent(ticket -> (ticket.wasQueued ? queued : admitted).put(key, ticket));
        }
        return admitted.containsKey(key);
    }

    /// Returns false if the ticket was withdrawn meanwhile.
    boolean arrived(Ticket ticket) {
        boolean isWanted = queued.remove(ticket.key, ticket);
        if (isWanted) {
            admitted.put(ticket.key, ticket);
        }
        return isWanted;
    }

    /// Takes an entity out of the queue, and returns whether it was there.
    boolean withdraw(Key key) {
        return release(queued, key);
    }

    void release(Activation activation) {
        activation.admitted = false;
        var _ = release(admitted, activation.key);
    }

    private boolean release(Map<Key, Ticket> tickets, Key key) {
        Ticket ticket = tickets.isEmpty() ? null : tickets.remove(key);
        if (ticket != null) {
            background.release(ticket);
        }
        return ticket != null;
    }

    /// For a shard that has ended.
    void releaseAll() {
        queued.values().forEach(background::release);
        admitted.values().forEach(background::release);
    }
}
