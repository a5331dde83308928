package dev.pando.entities.internal.shard;

import dev.pando.core.Exit;
import dev.pando.core.ProcessBody;
import dev.pando.core.Self;
import dev.pando.core.StateStoreException;
import dev.pando.entities.internal.commit.GroupDatabase;
import dev.pando.entities.internal.peers.DatabaseRelay;
import dev.pando.entities.internal.turn.AnswerSweeper;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/// Removes expired data from the database, one page at a time.
record Cleaner(GroupDatabase database, DatabaseRelay relay) implements ProcessBody {

    private static final Logger log = LoggerFactory.getLogger(Cleaner.class);

    private static final Duration ROUND_INTERVAL = Duration.ofMinutes(1);
    private static final Duration PAGE_INTERVAL = Duration.ofMillis(100);

    /// The row of a deleted entity stays this long, so that a late retry does not revive it.
    private static final Duration TOMBSTONE_RETENTION = Duration.ofDays(1);

    private enum Task {
        ROWS,
        PACKETS,
        ANSWERS
    }

    @Override
    public void run() {
        Self.trapExits(true);
        Set<Task> unfinished = EnumSet.noneOf(Task.class);
        long roundNanos = database.environment().nanos();
        while (Self.receive(Exit.class, unfinished.isEmpty() ? ROUND_INTERVAL : PAGE_INTERVAL)
                .isEmpty()) {
            long now = database.environment().nanos();
            if (unfinished.isEmpty() || now - roundNanos >= ROUND_INTERVAL.toNanos()) {
                unfinished.addAll(List.of(Task.values()));
                roundNanos = now;
            }
            unfinished.removeIf(task -> !cleanPage(task));
        }
    }

    /// Returns whether more may be left for this round.
    private boolean cleanPage(Task task) {
        Instant now = database.environment().now();
        try {
            return switch (task) {
                case ROWS -> database.store().admin().purge(now, now.minus(TOMBSTONE_RETENTION));
                case ANSWERS -> new AnswerSweeper(database).sweepPage();
                case PACKETS -> {
                    relay.purge();
                    yield false;
                }
            };
        } catch (StateStoreException e) {
            // The lease keeper reports an outage.
            log.atLevel(database.lease().outage().isPresent() ? Level.DEBUG : Level.WARN)
                    .log("expired data stays in {} for now: {}", database.description(), e.getMessage());
            return false;
        }
    }
}
