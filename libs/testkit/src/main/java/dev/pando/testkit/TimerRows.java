package dev.pando.testkit;

import dev.pando.core.TimerStore;
import dev.pando.core.TimerStore.Claimed;
import dev.pando.core.TimerStore.DeadLetter;
import dev.pando.core.TimerStore.DuePage;
import dev.pando.core.TimerStore.NextRun;
import dev.pando.core.TimerStore.Position;
import dev.pando.core.TimerStore.Retries;
import dev.pando.core.TimerStore.Settlement;
import dev.pando.core.TimerStore.Timer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// The timers and dead letters of one application in memory. Each method implements the method of the same name in
/// [TimerStore]. Not thread-safe.
final class TimerRows {

    private static final long NO_HOLDER = 0;

    private record Row(Timer timer, long number, Instant availableAt, boolean claimed, long holder, Retries retries) {

        static final Comparator<Row> QUEUE_ORDER = Comparator.comparing((Row row) -> !row.claimed())
                .thenComparing(row -> row.timer().due())
                .thenComparingLong(Row::number);

        static Row unclaimed(Timer timer, long number) {
            return new Row(timer, number, timer.due(), false, NO_HOLDER, Retries.NONE);
        }

        Position position() {
            return new Position(availableAt, number);
        }
    }

    private final Map<String, Row> byId = new LinkedHashMap<>();
    private final Map<String, NavigableSet<Row>> queues = new LinkedHashMap<>();
    private final NavigableMap<Position, Row> byAvailability =
            new TreeMap<>(Comparator.comparing(Position::time).thenComparingLong(Position::number));
    private final NavigableMap<Long, DeadLetter> deadLetters = new TreeMap<>();
    private long lastNumber;
    private long lastDeadLetter;

    private void store(Row row) {
        cancel(row.timer().id());
        byId.put(row.timer().id(), row);
        byAvailability.put(row.position(), row);
        queues.computeIfAbsent(row.timer().receiver(), _ -> new TreeSet<>(Row.QUEUE_ORDER))
                .add(row);
    }

    void put(Timer timer) {
        Row row = byId.get(timer.id());
        if (row == null
                || timer.schedule().isEmpty()
                || !timer.schedule().equals(row.timer().schedule())) {
            store(Row.unclaimed(timer, ++lastNumber));
        } else {
            Timer sameRun = withRun(timer, row.timer().due(), row.timer().requestId());
            store(new Row(sameRun, row.number(), row.availableAt(), row.claimed(), row.holder(), row.retries()));
        }
    }

    private static Timer withRun(Timer timer, Instant due, byte[] requestId) {
        return new Timer(timer.id(), due, timer.receiver(), timer.request(), requestId, timer.schedule());
    }

    boolean cancel(String id) {
        Row row = byId.remove(id);
        if (row != null) {
            byAvailability.remove(row.position());
            queues.computeIfPresent(
                    row.timer().receiver(), (_, queue) -> queue.remove(row) && queue.isEmpty() ? null : queue);
        }
        return row != null;
    }

    /// An action that restores a timer as it is now.
    Runnable snapshot(String id) {
        Row row = byId.get(id);
        return row == null ? () -> cancel(id) : () -> store(row);
    }

    Optional<Instant> dueAt(String id) {
        return Optional.ofNullable(byId.get(id)).map(row -> row.timer().due());
    }

    int size() {
        return byId.size();
    }

    DuePage due(Instant time, Optional<Position> after, int max) {
        Set<String> receivers = new LinkedHashSet<>();
        Optional<Position> position = after;
        var rows = after.map(last -> byAvailability.tailMap(last, false)).orElse(byAvailability);
        for (Row row : rows.values()) {
            if (row.availableAt().isAfter(time)) {
                break;
            }
            if (receivers.size() == max && !receivers.contains(row.timer().receiver())) {
                return new DuePage(List.copyOf(receivers), position);
            }
            receivers.add(row.timer().receiver());
            position = Optional.of(row.position());
        }
        return new DuePage(List.copyOf(receivers), Optional.empty());
    }

    List<Claimed> claim(long holder, Map<String, Integer> receivers, Instant now, Instant leaseEnd) {
        List<Claimed> claimed = new ArrayList<>();
        receivers.forEach((receiver, max) -> {
            List<Row> head = queues.getOrDefault(receiver, new TreeSet<>(Row.QUEUE_ORDER)).stream()
                    .takeWhile(row -> row.claimed() || !row.timer().due().isAfter(now))
                    .filter(row -> !row.timer().due().isAfter(now))
                    .takeWhile(row -> !row.availableAt().isAfter(now) || row.holder() == holder)
                    .limit(max)
                    .toList();
            for (Row row : head) {
                store(new Row(row.timer(), row.number(), leaseEnd, true, holder, row.retries()));
                claimed.add(new Claimed(row.timer(), row.retries()));
            }
        });
        return claimed;
    }

    void settle(long holder, Settlement settlement) {
        Row row = byId.get(settlement.timer().id());
        if (row == null
                || !Arrays.equals(row.timer().requestId(), settlement.timer().requestId())
                || (row.holder() != holder && !(settlement instanceof Settlement.Delivered))) {
            return;
        }
        switch (settlement) {
            case Settlement.Delivered delivered -> end(row, delivered.next());
            case Settlement.Released(Timer _, Instant availableAt, Retries retries) ->
                store(new Row(row.timer(), row.number(), availableAt, row.claimed(), NO_HOLDER, retries));
            case Settlement.Failed(Timer timer, Optional<NextRun> next, Instant time, int attempts, String error) -> {
                lastDeadLetter++;
                deadLetters.put(lastDeadLetter, new DeadLetter(lastDeadLetter, timer, time, attempts, error));
                end(row, next);
            }
        }
    }

    private void end(Row row, Optional<NextRun> next) {
        next.ifPresentOrElse(
                run -> store(Row.unclaimed(withRun(row.timer(), run.due(), run.requestId()), row.number())),
                () -> cancel(row.timer().id()));
    }

    List<DeadLetter> deadLetters(long after, int max) {
        return deadLetters.tailMap(after, false).values().stream().limit(max).toList();
    }

    boolean retryDeadLetter(long number) {
        DeadLetter letter = deadLetters.remove(number);
        if (letter != null) {
            put(letter.asTimer(byId.containsKey(letter.timer().id())));
        }
        return letter != null;
    }

    boolean discardDeadLetter(long number) {
        return deadLetters.remove(number) != null;
    }
}
