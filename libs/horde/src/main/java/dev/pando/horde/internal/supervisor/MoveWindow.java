package dev.pando.horde.internal.supervisor;

import dev.pando.core.NodeName;
import dev.pando.core.Ref;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/// Back-pressure for the moves of workers. A pure state machine.
///
/// **Problem.** A worker takes no requests while it moves. If a node suspends workers faster than their targets claim
/// them, callers wait for that queue, and the drain is no faster. A small fixed limit would slow a drain to a distant
/// node, or of workers with slow callbacks.
///
/// **Approach.** A congestion window that follows the delay, as in TCP Vegas (Brakmo and Peterson, 1995). It grows
/// while targets claim workers about as quickly as they ever have, and shrinks otherwise.
///
/// **Invariant.** A worker that waits in its own code does not occupy the window: it leaves on its target's claim,
/// however long `restore` takes, and after [#BUSY_AFTER] if it has not been sent by then.
final class MoveWindow {
    static final Duration BUSY_AFTER = Duration.ofMillis(2);

    /// With fewer, the nodes wait for each other, and a drain gets slower.
    private static final int SIZE_MIN = 32;
    private static final int SIZE_MAX = 256;

    /// Above the time for which a target batches its claims, see [RecordStore].
    private static final Duration QUEUE_DELAY_MAX = Duration.ofMillis(50);

    private final Set<Ref> unsent = new HashSet<>();
    private final Map<Ref, Long> sentNanos = new HashMap<>();
    private final Map<NodeName, Long> shortestTripNanos = new HashMap<>();
    private int size = SIZE_MIN;

    /// Whether a batch of moves may begin. Half the window must be free, because a batch shares its timers and its
    /// updates to the other nodes.
    boolean admitsBatch() {
        return used() <= size / 2;
    }

    boolean isFull() {
        return used() >= size;
    }

    private int used() {
        return unsent.size() + sentNanos.size();
    }

    void begun(Ref move) {
        unsent.add(move);
    }

    /// Notes that these moves have begun [#BUSY_AFTER] ago.
    void skipBusy(Collection<Ref> moves) {
        moves.forEach(unsent::remove);
    }

    void sent(Ref move, long nowNanos) {
        unsent.remove(move);
        sentNanos.put(move, nowNanos);
    }

    void claimed(Ref move, NodeName target, long nowNanos) {
        Long since = sentNanos.remove(move);
        if (since != null) {
            long trip = nowNanos - since;
            long queueDelay = trip - shortestTripNanos.merge(target, trip, Math::min);
            resize(queueDelay <= QUEUE_DELAY_MAX.toNanos() ? 1 : -1);
        }
    }

    /// A move that was sent and never claimed counts as congestion.
    void remove(Ref move) {
        unsent.remove(move);
        if (sentNanos.remove(move) != null) {
            resize(-1);
        }
    }

    private void resize(long by) {
        size = Math.clamp(size + by, SIZE_MIN, SIZE_MAX);
    }
}
