package dev.pando.observer.console;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The last events of a cluster. Similar events in quick succession are merged into one with a count, so that ten
/// thousand starts do not evict the loss of a node. It has no processes and no clock; confined to one process.
final class Timeline {

    static final int LENGTH_MAX = 1_000;

    /// How many events each of the two lesser classes keeps in any case.
    private static final int RESERVE = 200;

    /// How long similar events are merged after one was published.
    static final Duration PAUSE = Duration.ofSeconds(10);

    private record Published(Event event, long nanos) {}

    private final Deque<Event> last = new ArrayDeque<>();
    private final List<Event> waiting = new ArrayList<>();
    private final Deque<Published> recent = new ArrayDeque<>();
    private long lastId;

    /// @param firstId higher than all ids before a restart, for readers that come back
    Timeline(long firstId) {
        this.lastId = firstId;
    }

    /// Takes an event, which is published with those that are like it.
    void add(Event event) {
        for (int i = 0; i < waiting.size(); i++) {
            Event known = waiting.get(i);
            if (known.isLike(event)) {
                waiting.set(i, known.plus(event));
                return;
            }
        }
        waiting.add(event);
        trim(waiting);
    }

    /// Evicts the oldest event of the least important class that has more than its reserve, so that a flood of one
    /// class neither pushes out more important events nor is locked out by old ones.
    private static void trim(Collection<Event> events) {
        if (events.size() <= LENGTH_MAX) {
            return;
        }
        Predicate<Event> routine = event -> event.kind().isRoutine();
        Predicate<Event> major = event -> event.kind().isMajor();
        Predicate<Event> evicted = Stream.of(routine, routine.or(major).negate())
                .filter(kind -> events.stream().filter(kind).count() > RESERVE)
                .findFirst()
                .orElse(major);
        events.stream().filter(evicted).findFirst().ifPresent(events::remove);
    }

    /// Publishes what is due, in the order in which it happened.
    void publish(long nowNanos) {
        waiting.sort(Comparator.comparing(Event::time));
        while (!recent.isEmpty() && nowNanos - recent.getFirst().nanos() >= PAUSE.toNanos()) {
            recent.removeFirst();
        }
        for (Iterator<Event> events = waiting.iterator(); events.hasNext(); ) {
            Event event = events.next();
            if (recent.stream().noneMatch(one -> one.event().isLike(event))) {
                events.remove();
                publish(event, nowNanos);
            }
        }
    }

    private void publish(Event event, long nowNanos) {
        lastId++;
        last.addLast(new Event(
                lastId,
                event.time(),
                event.node(),
                event.kind(),
                event.subject(),
                event.text(),
                event.count(),
                event.child()));
        trim(last);
        recent.addLast(new Published(event, nowNanos));
    }

    /// What was published last, by id. An event that was reported late follows younger ones, so readers sort by time.
    List<Event> last() {
        return List.copyOf(last);
    }
}
