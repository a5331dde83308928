package dev.pando.compat.refactoring;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/// Keeps messages, timers and jobs waiting, so that later builds must read them. A *round* is one deploy.
///
/// Thread-safe.
final class Backlog {

    static final int MAX_ROUNDS = 4;

    private final Duration roundTime;
    private final Map<Long, Integer> dueRounds = new HashMap<>();
    private int round;
    private boolean isReleased;

    Backlog(Duration roundTime) {
        this.roundTime = roundTime;
    }

    Duration timerDelay(int rounds) {
        return roundTime.multipliedBy(rounds);
    }

    synchronized void hold(long serial, int rounds) {
        dueRounds.put(serial, round + rounds);
    }

    synchronized boolean isItem(long serial) {
        return dueRounds.containsKey(serial);
    }

    /// Fails the attempt of a message or a job that must wait.
    synchronized void requireDue(long serial) {
        if (!isReleased && dueRounds.getOrDefault(serial, 0) > round) {
            throw new IllegalStateException("the test holds #" + serial + " back");
        }
    }

    synchronized void nextRound() {
        round++;
    }

    synchronized void releaseAll() {
        isReleased = true;
    }
}
