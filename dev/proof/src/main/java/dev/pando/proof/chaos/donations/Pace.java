package dev.pando.proof.chaos.donations;

import java.time.Duration;

/// A rate limiter with even spacing. It does not catch up on missed slots.
final class Pace {

    private final long interval;
    private long next = System.nanoTime();

    Pace(int perSecond) {
        this.interval = Duration.ofSeconds(1).toNanos() / perSecond;
    }

    void await() throws InterruptedException {
        Thread.sleep(Duration.ofNanos(Math.max(0, turn() - System.nanoTime())));
    }

    private synchronized long turn() {
        long turn = Math.max(next, System.nanoTime());
        next = turn + interval;
        return turn;
    }
}
