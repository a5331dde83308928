package dev.pando.entities.internal.shard;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.core.TimerStore.Position;
import dev.pando.sql.internal.entities.EntityStore.DuePage;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The poller's work does not grow with a backlog, and a backlog hides no other item.
final class DueScannerTest {

    private static final Instant START = Instant.parse("2030-01-01T00:00:00Z");
    private static final int PAGE = 10;

    private final TreeSet<Position> items =
            new TreeSet<>(Comparator.comparing(Position::time).thenComparingLong(Position::number));
    private final Set<Position> seen = new HashSet<>();
    private long nanos;
    private int rowsRead;
    private boolean crowded;
    private final DueScanner scanner = new DueScanner(this::scan, () -> nanos);

    private DueScanner.Scanned scan(Optional<Position> after, Instant now) {
        List<Position> found = after.map(last -> items.tailSet(last, false)).orElse(items).stream()
                .filter(item -> !item.time().isAfter(now))
                .limit(PAGE + 1)
                .toList();
        rowsRead += found.size();
        found.stream().limit(PAGE).forEach(seen::add);
        Optional<Position> next = found.size() > PAGE ? Optional.of(found.get(PAGE - 1)) : Optional.empty();
        return new DueScanner.Scanned(
                new DuePage(List.of(), next, found.stream().findFirst().map(Position::time)), 0);
    }

    private Position add(Instant time) {
        var item = new Position(time, items.size() + 1L);
        items.add(item);
        return item;
    }

    private void addBacklog(int pages) {
        IntStream.range(0, pages * PAGE).forEach(_ -> add(START));
        runFor(Duration.ofSeconds(10));
    }

    private void runFor(Duration time) {
        for (long end = nanos + time.toNanos(); nanos < end; ) {
            nanos += (scanner.poll(START.plusNanos(nanos), crowded) ? Duration.ofMillis(10) : DueScanner.POLL_INTERVAL)
                    .toNanos();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 30})
    void aBacklogCostsFewerThanTwoPagesASecond(int pages) {
        addBacklog(pages);
        rowsRead = 0;

        runFor(Duration.ofSeconds(100));

        assertThat(rowsRead).isLessThan(100 * 2 * PAGE);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aNewItemBehindABacklogIsFoundAtOnceAndALateOneByTheNextPass(boolean isCrowded) {
        crowded = isCrowded;
        addBacklog(30);
        Position timer = add(START.plusNanos(nanos));
        Position lateCommit = add(START);

        runFor(DueScanner.POLL_INTERVAL);
        assertThat(seen).contains(timer);
        runFor(ScanCursor.FULL_PASS_INTERVAL_MAX);
        assertThat(seen).contains(lateCommit);
    }

    @Test
    void aCrowdedKindHidesNoOldItemForMuchLongerThanThePassInterval() {
        crowded = true;
        nanos = Duration.ofHours(1).toNanos();
        addBacklog(500);

        runFor(ScanCursor.FULL_PASS_INTERVAL_MAX);

        assertThat(seen).contains(items.getLast());
    }

    @Test
    void theRestEndsWithTheBacklog() {
        addBacklog(30);
        assertThat(scanner.isResting()).isTrue();

        items.clear();
        runFor(Duration.ofSeconds(5));

        assertThat(scanner.isResting()).isFalse();
    }
}
