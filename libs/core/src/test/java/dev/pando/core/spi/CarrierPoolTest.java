package dev.pando.core.spi;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;

/// The JDK's own pool of carriers.
@Timeout(60)
@Tag("slow")
final class CarrierPoolTest {

    private static final int QUEUES = 64;
    private static final int EACH = 4;

    private CarrierPool pool;
    private volatile boolean over;

    @BeforeEach
    void find() throws InterruptedException {
        Thread.ofVirtual().start(() -> {}).join();
        pool = Objects.requireNonNull(CarrierPool.find());
    }

    @AfterEach
    void end() {
        over = true;
    }

    /// Without [CarrierPool#wake] the JDK starts no carrier when several threads wait in each of its queues, though it
    /// may have more.
    @RepeatedTest(5)
    void waitingThreadsRunOnceCarriersAreAdded() throws InterruptedException {
        takeAll();
        CountDownLatch waiting = startManyOnEachQueue();

        pool.grow(1);
        try {
            pool.wake();
            assertThat(waiting.await(20, TimeUnit.SECONDS)).isTrue();
        } finally {
            pool.grow(-1);
        }
    }

    private void takeAll() throws InterruptedException {
        int count = pool.parallelism();
        CountDownLatch computing = new CountDownLatch(count);
        for (int i = 0; i < count; i++) {
            Thread.ofVirtual().start(() -> {
                computing.countDown();
                while (!over) {
                    Thread.onSpinWait();
                }
            });
        }
        assertThat(computing.await(20, TimeUnit.SECONDS)).isTrue();
    }

    /// The JDK chooses the queue by the thread that starts others.
    private static CountDownLatch startManyOnEachQueue() throws InterruptedException {
        CountDownLatch waiting = new CountDownLatch(QUEUES * EACH);
        for (int i = 0; i < QUEUES; i++) {
            Thread starter = Thread.ofPlatform().start(() -> {
                for (int j = 0; j < EACH; j++) {
                    Thread.ofVirtual().start(waiting::countDown);
                }
            });
            starter.join();
        }
        return waiting;
    }
}
