package dev.pando.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PatienceTest {

    private static final long EVERY = TimeUnit.MILLISECONDS.toNanos(100);

    private long now = System.nanoTime();

    private boolean isOver(Patience patience, Thread.State state) {
        now += EVERY;
        return patience.isOver(state, now);
    }

    /// Another simulation may be loading a class that this one needs, on a machine that has much to do.
    @ParameterizedTest
    @CsvSource({"WAITING, 3", "TIMED_WAITING, 3", "BLOCKED, 100", "RUNNABLE, 600"})
    void whoeverIsInOneStateForTooLongIsLost(Thread.State state, int looks) {
        Patience patience = new Patience(EVERY, now);
        // The state is new.
        isOver(patience, state);
        patience.restart();

        for (int i = 1; i < looks; i++) {
            assertThat(isOver(patience, state)).as("look %d", i).isFalse();
        }
        assertThat(isOver(patience, state)).isTrue();
    }

    @Test
    void whatWasWaitedForInAnotherStateDoesNotCount() {
        Patience patience = new Patience(EVERY, now);
        for (int i = 0; i < 90; i++) {
            assertThat(isOver(patience, Thread.State.BLOCKED)).isFalse();
        }

        assertThat(isOver(patience, Thread.State.WAITING)).isFalse();
    }

    @Test
    void whatWasWaitedForBeforeTheRunWentOnDoesNotCount() {
        Patience patience = new Patience(EVERY, now);
        for (int i = 0; i < 10; i++) {
            assertThat(isOver(patience, Thread.State.WAITING)).isFalse();
            assertThat(isOver(patience, Thread.State.WAITING)).isFalse();
            patience.restart();
        }
    }

    /// The JVM does not let a thread park while another one is about to unpark it, which may be without a processor.
    @Test
    void looksInQuickSuccessionCountForNoMoreThanHasPassed() {
        Patience patience = new Patience(EVERY, now);
        for (int i = 0; i < 100_000; i++) {
            now += 100;
            assertThat(patience.isOver(Thread.State.RUNNABLE, now)).isFalse();
        }
    }

    @Test
    void aLookThatCameLateCountsForOne() {
        Patience patience = new Patience(EVERY, now);
        for (int i = 0; i < 10; i++) {
            now += TimeUnit.MINUTES.toNanos(1);
            assertThat(patience.isOver(Thread.State.RUNNABLE, now)).isFalse();
        }
    }
}
