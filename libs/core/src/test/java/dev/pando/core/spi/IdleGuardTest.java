package dev.pando.core.spi;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// The guard takes no processor time while processes are idle. This guard looks after no host, so that the nodes of
/// other tests cannot keep it awake.
final class IdleGuardTest {

    private static final Duration LIMIT = Duration.ofSeconds(20);

    private final StarvationGuard guard = new StarvationGuard();

    @Test
    void itSleepsUntilAProcessRunsOrTheLastHostLeaves() throws InterruptedException {
        Thread thread = start();
        try {
            for (int round = 0; round < 3; round++) {
                await(thread, Thread.State.WAITING, Thread::onSpinWait);
                await(thread, Thread.State.TIMED_WAITING, guard::note);
            }
            await(thread, Thread.State.WAITING, Thread::onSpinWait);
        } finally {
            guard.thread.leave();
        }

        assertThat(thread.join(LIMIT)).isTrue();
    }

    private Thread start() {
        Set<Thread> before = Thread.getAllStackTraces().keySet();
        guard.thread.enter();
        Set<Thread> started = new HashSet<>(Thread.getAllStackTraces().keySet());
        started.removeAll(before);
        return started.stream()
                .filter(thread -> thread.getName().equals("pando-guard"))
                .findFirst()
                .orElseThrow();
    }

    private static void await(Thread thread, Thread.State state, Runnable meanwhile) {
        long deadline = System.nanoTime() + LIMIT.toNanos();
        while (thread.getState() != state) {
            assertThat(System.nanoTime() - deadline)
                    .as("the guard is %s", state)
                    .isNegative();
            meanwhile.run();
        }
    }
}
