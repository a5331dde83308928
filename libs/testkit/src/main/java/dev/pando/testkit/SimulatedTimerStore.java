package dev.pando.testkit;

import dev.pando.core.TimerStore;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Function;

/// The timers of a [SimulatedStateStore], in the same [SimulatedDatabase].
final class SimulatedTimerStore implements TimerStore {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final SimulatedDatabase database;
    private final Map<String, TimerRows> applications = new LinkedHashMap<>();

    SimulatedTimerStore(SimulatedDatabase database) {
        this.database = database;
    }

    /// For use within a transaction.
    TimerRows rows(String application) {
        return applications.computeIfAbsent(application, _ -> new TimerRows());
    }

    private <T> T read(String application, Function<TimerRows, T> work) {
        return database.read(TIMEOUT, () -> work.apply(rows(application)));
    }

    private <T> T commit(String application, Function<TimerRows, T> work) {
        return database.commit(TIMEOUT, () -> work.apply(rows(application)));
    }

    @Override
    public void put(String application, Timer timer) {
        var _ = commit(application, rows -> {
            rows.put(timer);
            return true;
        });
    }

    @Override
    public boolean cancel(String application, String id) {
        return commit(application, rows -> rows.cancel(id));
    }

    @Override
    public Optional<Instant> dueAt(String application, String id) {
        return read(application, rows -> rows.dueAt(id));
    }

    @Override
    public DuePage due(String application, Instant time, Optional<Position> after, int max) {
        return read(application, rows -> rows.due(time, after, max));
    }

    @Override
    public List<Claimed> claim(
            String application, long holder, SequencedMap<String, Integer> receivers, Instant now, Instant leaseEnd) {
        return commit(application, rows -> rows.claim(holder, receivers, now, leaseEnd));
    }

    @Override
    public List<Settlement> settle(String application, long holder, List<Settlement> settlements) {
        return commit(application, rows -> {
            settlements.forEach(settlement -> rows.settle(holder, settlement));
            return List.of();
        });
    }

    @Override
    public List<DeadLetter> deadLetters(String application, long after, int max) {
        return read(application, rows -> rows.deadLetters(after, max));
    }

    @Override
    public boolean retryDeadLetter(String application, long number) {
        return commit(application, rows -> rows.retryDeadLetter(number));
    }

    @Override
    public boolean discardDeadLetter(String application, long number) {
        return commit(application, rows -> rows.discardDeadLetter(number));
    }
}
