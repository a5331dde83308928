package dev.pando.horde.internal.supervisor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.core.NodeName;
import dev.pando.core.Ref;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Drains to a target that claims one worker after another. Simulated nodes cannot show that: their work takes no time.
final class MoveWindowTest {
    private static final NodeName TARGET = NodeName.of("target");
    private static final int WORKERS = 10_000;

    private record Trip(Ref move, long sentMicros, long claimedMicros) {}

    @ParameterizedTest
    @CsvSource({"3000, 200", "1000, 200", "100, 200", "100, 2000", "1000, 30000"})
    void theQueueStaysShortAndTheTargetStaysBusy(long claimMicros, long roundTripMicros) {
        var window = new MoveWindow();
        Deque<Trip> trips = new ArrayDeque<>();
        long now = 0;
        long targetBusyUntil = 0;
        long longestWait = 0;

        for (int sent = 0; sent < WORKERS || !trips.isEmpty(); ) {
            boolean isAdmitted = window.admitsBatch();
            while (isAdmitted && sent < WORKERS && !window.isFull()) {
                Ref move = Ref.ofKey("move " + sent++);
                window.sent(move, TimeUnit.MICROSECONDS.toNanos(now));
                targetBusyUntil = Math.max(targetBusyUntil, now) + claimMicros;
                trips.add(new Trip(move, now, targetBusyUntil + roundTripMicros));
            }
            Trip trip = trips.remove();
            now = trip.claimedMicros();
            window.claimed(trip.move(), TARGET, TimeUnit.MICROSECONDS.toNanos(now));
            longestWait = Math.max(longestWait, now - trip.sentMicros());
        }

        assertThat(longestWait).isLessThan(200_000);
        assertThat(now).isLessThan(WORKERS * claimMicros * 105 / 100);
    }

    @Test
    void aGrownWindowShrinksOnceItsTargetHangs() {
        var window = new MoveWindow();
        for (int round = 0; round < 4; round++) {
            fill(window).forEach(move -> window.claimed(move, TARGET, 0));
        }
        List<Ref> unanswered = fill(window);
        unanswered.forEach(window::remove);

        assertThat(unanswered).hasSize(256);
        assertThat(fill(window)).hasSize(32);
    }

    private static List<Ref> fill(MoveWindow window) {
        List<Ref> moves = new ArrayList<>();
        while (!window.isFull()) {
            moves.add(Ref.ofKey("move " + moves.size()));
            window.sent(moves.getLast(), 0);
        }
        return moves;
    }
}
