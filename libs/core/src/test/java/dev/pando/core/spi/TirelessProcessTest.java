package dev.pando.core.spi;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.core.Cast;
import dev.pando.core.GenServer;
import dev.pando.core.Node;
import dev.pando.core.Pid;
import dev.pando.core.Protocols;
import dev.pando.core.Self;
import dev.pando.core.Step;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.Timeout.ThreadMode;

/// Processes that always have something to send or to handle never wait; all the same they shut out nobody.
@Timeout(60)
@Tag("slow")
final class TirelessProcessTest {

    private static final int CARRIERS = Runtime.getRuntime().availableProcessors();

    private final Node node = Node.start("tireless", Protocols.of());
    private final Semaphore begun = new Semaphore(0);
    private volatile boolean over;

    @AfterEach
    @Timeout(value = 60, threadMode = ThreadMode.SEPARATE_THREAD) // a node whose processes let nobody in does not close
    void close() {
        over = true;
        node.close();
    }

    @Test
    void oneThatOnlySendsOnEachCarrierLeavesRoom() throws InterruptedException {
        Pid nobody = node.spawn(() -> {});
        keepBusy(CARRIERS, () -> sendTo(nobody));
        othersRun();
    }

    @Test
    void severalThatOnlySendOnEachCarrierLeaveRoom() throws InterruptedException {
        Pid nobody = node.spawn(() -> {});
        keepBusy(3 * CARRIERS, () -> sendTo(nobody));
        othersRun();
    }

    @Test
    void aMailboxThatIsNeverEmptyLeavesRoom() throws InterruptedException {
        keepBusy(CARRIERS, () -> {
            while (!over) {
                node.send(Self.pid(), "again");
                Self.receive(String.class);
            }
        });
        othersRun();
    }

    @Test
    void aServerThatIsNeverIdleLeavesRoom() throws InterruptedException {
        for (int i = 0; i < CARRIERS; i++) {
            node.cast(node.start(new Restless()), new Again());
        }
        awaitBusy(CARRIERS);
        othersRun();
    }

    /// Heartbeats, leases and timers run on the carriers that handlers compute on.
    @Test
    void asManyThatOnlyComputeAsThereAreProcessorsLeaveRoom() throws InterruptedException {
        keepBusy(CARRIERS, this::compute);
        othersRun();
        aTimerFires();
    }

    @Test
    void severalTimesAsManyThatOnlyComputeLeaveRoom() throws InterruptedException {
        for (int i = 0; i < 4 * CARRIERS; i++) {
            node.spawn(this::compute);
        }
        othersRun();
        aTimerFires();
    }

    private void compute() {
        while (!over) {
            Thread.onSpinWait();
        }
    }

    private void aTimerFires() throws InterruptedException {
        Semaphore ticks = new Semaphore(0);
        node.spawn(() -> {
            Self.sendEvery(Duration.ofMillis(20), "tick");
            while (true) {
                Self.receive(String.class);
                ticks.release();
            }
        });
        assertThat(ticks.tryAcquire(10, 10, TimeUnit.SECONDS)).isTrue();
    }

    private record Again() implements Cast {}

    private final class Restless implements GenServer<Again, Boolean> {
        @Override
        public Boolean init() {
            return false;
        }

        @Override
        public Step<Boolean> handle(Again message, Boolean hasBegun) {
            if (!hasBegun) {
                begun.release();
            }
            if (!over) {
                node.cast(Self.pid(), message);
            }
            return Step.noReply(true);
        }
    }

    private void sendTo(Pid nobody) {
        while (!over) {
            Self.send(nobody, "again");
        }
    }

    private void keepBusy(int count, Runnable work) throws InterruptedException {
        for (int i = 0; i < count; i++) {
            node.spawn(() -> {
                begun.release();
                work.run();
            });
        }
        awaitBusy(count);
    }

    private void awaitBusy(int count) throws InterruptedException {
        assertThat(begun.tryAcquire(count, 10, TimeUnit.SECONDS)).isTrue();
    }

    private void othersRun() throws InterruptedException {
        for (int i = 0; i < 20; i++) {
            CountDownLatch ran = new CountDownLatch(1);
            node.spawn(ran::countDown);
            assertThat(ran.await(10, TimeUnit.SECONDS)).isTrue();
        }
    }
}
