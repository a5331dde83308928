package dev.pando.entities.internal.shard;

import dev.pando.core.Exit;
import dev.pando.core.ProcessBody;
import dev.pando.core.Self;
import dev.pando.core.StateStoreException;
import dev.pando.core.TimerStore.Position;
import dev.pando.entities.internal.turn.TurnContext;
import dev.pando.sql.internal.entities.EntityStore.DuePage;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/// Wakes the entities that have available items.
///
/// A sender wakes its receiver directly, so the poller only finds timers, retries, and messages whose wake-up was
/// lost. A wake-up too many costs one read.
record InboxPoller(TurnContext context, Shards shards) implements ProcessBody {

    private static final Duration PAGE_INTERVAL = Duration.ofMillis(10);
    private static final int PAGE_MAX = 1000;

    @Override
    public void run() {
        Self.trapExits(true);
        var scanner = new DueScanner(this::scan, context.environment()::nanos);
        boolean continues;
        do {
            try {
                Instant now = context.environment().now();
                // The last pass has skipped the items of a shard that another node held.
                if (scanner.isResting() && shards.pollTakeover()) {
                    scanner.restart();
                }
                continues = scanner.poll(now, context.background().isCrowded());
            } catch (StateStoreException e) {
                context.database().taskFailed("find due messages and timers", e.getMessage());
                scanner.restart();
                continues = false;
            }
        } while (Self.receive(Exit.class, continues ? PAGE_INTERVAL : DueScanner.POLL_INTERVAL)
                .isEmpty());
    }

    private DueScanner.Scanned scan(Optional<Position> after, Instant now) {
        DuePage page = context.database().store().due(context.database().lease().holder(), now, after, PAGE_MAX);
        long busy =
                page.entities().stream().filter(context.background()::hasTicket).count();
        page.entities().forEach(shards::wake);
        return new DueScanner.Scanned(page, page.entities().size() - (int) busy);
    }
}
