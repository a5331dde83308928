package dev.pando.core.spi;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.core.Node;
import dev.pando.core.Pid;
import dev.pando.core.Protocols;
import dev.pando.core.Self;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.Timeout.ThreadMode;

/// Processes that keep all carriers busy with messages to each other shut out nobody, and lose none of themselves.
@Tag("slow")
final class StarvationGuardTest {

    private record Ball(Pid from) {}

    private static final int PAIRS = 4 * Runtime.getRuntime().availableProcessors();

    private final Node node = Node.start("busy", Protocols.of());
    private final AtomicLongArray caught = new AtomicLongArray(PAIRS);

    @BeforeEach
    void keepAllCarriersBusy() {
        for (int pair = 0; pair < PAIRS; pair++) {
            Pid one = player(pair);
            node.send(one, new Ball(player(pair)));
        }
        awaitMore(1000);
    }

    @AfterEach
    @Timeout(value = 60, threadMode = ThreadMode.SEPARATE_THREAD) // a node whose processes let nobody in does not close
    void close() {
        node.close();
    }

    @Test
    void aProcessThatIsStartedFromOutsideRuns() throws InterruptedException {
        for (int i = 0; i < 20; i++) {
            CountDownLatch ran = new CountDownLatch(1);
            node.spawn(ran::countDown);
            assertThat(ran.await(10, TimeUnit.SECONDS)).isTrue();
        }
    }

    @Test
    void aTimerFires() throws InterruptedException {
        CountDownLatch fired = new CountDownLatch(3);
        node.spawn(() -> {
            Self.sendEvery(Duration.ofMillis(10), "tick");
            while (fired.getCount() > 0) {
                Self.receive(String.class);
                fired.countDown();
            }
        });
        assertThat(fired.await(10, TimeUnit.SECONDS)).isTrue();
    }

    @Test
    void aThreadThatSleepsWakesUp() throws InterruptedException {
        CountDownLatch awake = new CountDownLatch(1);
        Thread.ofVirtual().start(() -> {
            try {
                Thread.sleep(Duration.ofMillis(10));
                awake.countDown();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
        assertThat(awake.await(10, TimeUnit.SECONDS)).isTrue();
    }

    @Test
    void threadsResumeAfterRepeatedRecesses() {
        for (int i = 0; i < 2000; i++) {
            StarvationGuard.OF_JVM.callRecess();
        }
        awaitMore(1000);
    }

    /// Takes what the other one throws, and throws it back.
    private Pid player(int pair) {
        return node.spawn(() -> {
            while (true) {
                Ball ball = Self.receive(Ball.class);
                caught.incrementAndGet(pair);
                Self.send(ball.from(), new Ball(Self.pid()));
            }
        });
    }

    /// Returns when each pair has caught so many more.
    private void awaitMore(int count) {
        List<Long> before = IntStream.range(0, PAIRS).mapToObj(caught::get).toList();
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(20);
        for (int pair = 0; pair < PAIRS; pair++) {
            while (caught.get(pair) < before.get(pair) + count) {
                assertThat(System.nanoTime() - deadline)
                        .as("pair %s has caught %s", pair, caught)
                        .isNegative();
                Thread.onSpinWait();
            }
        }
    }
}
