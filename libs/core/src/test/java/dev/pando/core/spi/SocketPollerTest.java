package dev.pando.core.spi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.pando.tools.Command;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.ByteBuffer;
import java.nio.channels.Pipe;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Whoever waits for a channel gets what comes, whatever else the carriers do.
@Tag("slow")
final class SocketPollerTest {

    private static final long SECONDS = 20;

    private final Host host = Host.jvm();
    private final Scheduler scheduler = host.scheduler();
    private final AtomicBoolean over = new AtomicBoolean();
    private Pipe pipe;
    private SocketPoller.Watch watch;
    /// As many carriers as there are without poller and [SpareCarriers].
    private final int parallelism = Runtime.getRuntime().availableProcessors();

    @BeforeEach
    void open() throws IOException {
        assumeTrue(JdkThreads.areOpen());
        pipe = Pipe.open();
        watch = SocketPoller.ofJvm().orElseThrow().watch(pipe.source());
    }

    @AfterEach
    void close() throws IOException {
        over.set(true);
        if (pipe != null) {
            end();
            pipe.sink().close();
            awaitThat(() -> JdkThreads.scheduler().getParallelism() == parallelism);
        }
        scheduler.close();
    }

    private static void awaitThat(BooleanSupplier condition) {
        long start = System.nanoTime();
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime() - start).isLessThan(TimeUnit.SECONDS.toNanos(SECONDS));
            LockSupport.parkNanos(100_000);
        }
    }

    private void end() throws IOException {
        pipe.source().close();
        watch.close();
    }

    private void send(int value) throws IOException {
        assertThat(pipe.sink().write(ByteBuffer.wrap(new byte[] {(byte) value})))
                .isEqualTo(1);
    }

    private int receive() {
        try {
            ByteBuffer one = ByteBuffer.allocate(1);
            while (pipe.source().read(one) == 0) {
                watch.awaitInput(0);
            }
            return one.get(0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void start(Runnable body) {
        SocketPoller.ofJvm().orElseThrow().newThread("reader", body).start();
    }

    @Test
    void aReaderGetsEachByteThoughItWaitsForEach() throws Exception {
        sendAndReceive();
    }

    private void sendAndReceive() throws Exception {
        BlockingQueue<Integer> received = new LinkedBlockingQueue<>();
        start(() -> {
            for (int i = 0; i < 1000; i++) {
                received.add(receive());
            }
        });
        for (int i = 0; i < 1000; i++) {
            send(i);
            assertThat(received.poll(SECONDS, TimeUnit.SECONDS)).isEqualTo((byte) i);
        }
    }

    @Test
    void aPlatformThreadMayWaitToo() throws Exception {
        BlockingQueue<Integer> received = new LinkedBlockingQueue<>();
        Thread.ofPlatform().daemon().start(() -> received.add(receive()));
        send(7);
        assertThat(received.poll(SECONDS, TimeUnit.SECONDS)).isEqualTo(7);
    }

    @Test
    void closingTheWatchReleasesAWaitingThread() throws Exception {
        CountDownLatch gone = new CountDownLatch(1);
        start(() -> {
            watch.awaitInput(0);
            gone.countDown();
        });
        awaitThat(watch::asksForInput);
        end();
        assertThat(gone.await(SECONDS, TimeUnit.SECONDS)).isTrue();
        assertThat(watch.awaitInput(0)).isTrue();
    }

    @Test
    void theWaitEndsInTime() {
        assertThat(watch.awaitInput(TimeUnit.MILLISECONDS.toNanos(5))).isFalse();
    }

    @Test
    void anInterruptEndsNoWaitAndIsKept() throws Exception {
        BlockingQueue<Boolean> interrupted = new LinkedBlockingQueue<>();
        start(() -> {
            Thread.currentThread().interrupt();
            watch.awaitInput(0);
            interrupted.add(Thread.interrupted());
        });
        awaitThat(watch::asksForInput);
        assertThat(interrupted).isEmpty();
        send(1);
        assertThat(interrupted.poll(SECONDS, TimeUnit.SECONDS)).isTrue();
    }

    @Test
    void unreadInputKeepsNoCarrierBusy() throws Exception {
        watch.awaitInput(1);
        send(1);
        awaitThat(() -> !watch.asksForInput());

        assertThat(watch.awaitInput(TimeUnit.SECONDS.toNanos(SECONDS))).isTrue();
        assertThat(receive()).isEqualTo(1);
    }

    @Test
    void aWriterWaitsForRoom() throws Exception {
        pipe.sink().configureBlocking(false);
        SocketPoller.Watch writing = SocketPoller.ofJvm().orElseThrow().watch(pipe.sink());
        int total = 1 << 20;
        CountDownLatch written = new CountDownLatch(1);
        start(() -> {
            ByteBuffer much = ByteBuffer.allocate(total);
            try {
                while (much.hasRemaining()) {
                    if (pipe.sink().write(much) == 0) {
                        writing.awaitRoom();
                    }
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            written.countDown();
        });
        for (int i = 0; i < total; i++) {
            receive();
        }
        assertThat(written.await(SECONDS, TimeUnit.SECONDS)).isTrue();
        pipe.sink().close();
        writing.close();
    }

    /// What comes for them, and their end, may be noticed at once.
    @Test
    void othersThatAreClosedWhileSomethingComesEndNothing() throws Exception {
        for (int i = 0; i < 2000; i++) {
            Pipe other = Pipe.open();
            SocketPoller.Watch closing = SocketPoller.ofJvm().orElseThrow().watch(other.source());
            start(() -> closing.awaitInput(0));
            other.sink().write(ByteBuffer.allocate(1));
            other.source().close();
            closing.close();
            other.sink().close();
        }
        sendAndReceive();
    }

    @Test
    void aThreadThatComputesUntilTheNextByteGetsIt() throws Exception {
        assumeTrue(Runtime.getRuntime().availableProcessors() > 1);
        BlockingQueue<Integer> keeping = keepTheCarrierUntilTheNextByte(Thread::onSpinWait);
        sendEach(keeping);
    }

    /// All other carriers are taken, so none can take the poller over.
    @Test
    void aThreadThatYieldsUntilTheNextByteGetsIt() throws Exception {
        BlockingQueue<Integer> keeping = keepTheCarrierUntilTheNextByte(scheduler::giveWay);
        awaitThat(watch::asksForInput);
        CountDownLatch taken = new CountDownLatch(parallelism);
        for (int i = 0; i < parallelism; i++) {
            scheduler.start("computes", () -> {
                taken.countDown();
                while (!over.get()) {
                    Thread.onSpinWait();
                }
            });
        }
        assertThat(taken.await(SECONDS, TimeUnit.SECONDS)).isTrue();
        sendEach(keeping);
    }

    /// Each byte has a process started, on the carrier that the byte has woken, which does something again and again
    /// until the next one was read. Returns what has come, once such a process runs.
    private BlockingQueue<Integer> keepTheCarrierUntilTheNextByte(Runnable meanwhile) {
        AtomicInteger last = new AtomicInteger();
        BlockingQueue<Integer> keeping = new LinkedBlockingQueue<>();
        start(() -> {
            for (int i = 1; i <= 20; i++) {
                int received = receive();
                last.set(received);
                scheduler.start("keeps", () -> {
                    keeping.add(received);
                    while (last.get() == received && !over.get()) {
                        meanwhile.run();
                    }
                });
            }
        });
        return keeping;
    }

    private void sendEach(BlockingQueue<Integer> keeping) throws Exception {
        for (int i = 1; i <= 20; i++) {
            send(i);
            assertThat(keeping.poll(SECONDS, TimeUnit.SECONDS)).isEqualTo(i);
        }
    }

    /// The JDK starts another carrier for each that is blocked, unless it takes the poller's for one that runs.
    @Test
    void carriersThatAreBlockedKeepNoOtherThreadFromRunning() throws Exception {
        start(this::receive);
        awaitThat(watch::asksForInput);
        List<Process> silent = new ArrayList<>();
        try {
            for (int i = 0; i < 2 * parallelism; i++) {
                Process process = Silent.start();
                silent.add(process);
                Thread reader = Thread.ofVirtual().start(() -> readQuietly(process.getInputStream()));
                awaitThat(() -> isBlocked(reader));

                CountDownLatch ran = new CountDownLatch(1);
                Thread.ofVirtual().start(ran::countDown);
                assertThat(ran.await(SECONDS, TimeUnit.SECONDS))
                        .as("beside %s blocked", i + 1)
                        .isTrue();
            }
        } finally {
            silent.forEach(Process::destroyForcibly);
        }
    }

    /// Says nothing, and ends when it is told to.
    static final class Silent {

        static Process start() throws IOException {
            return Command.java("-Xmx16m", "-XX:+UseSerialGC")
                    .mainClass(Silent.class)
                    .errors(Redirect.DISCARD)
                    .start();
        }

        static void main() throws IOException {
            var _ = System.in.read();
        }
    }

    private static void readQuietly(InputStream input) {
        try {
            var _ = input.read();
        } catch (IOException e) {
            // The process was ended.
        }
    }

    private static boolean isBlocked(Thread reader) {
        return Arrays.stream(reader.getStackTrace())
                .anyMatch(frame -> frame.getMethodName().equals("readBytes"));
    }

    @Test
    void busyProcessesDoNotStarveAReader() throws Exception {
        int pairs = 2 * Runtime.getRuntime().availableProcessors();
        for (int i = 0; i < pairs; i++) {
            talk();
        }
        sendAndReceive();
    }

    /// Two that always have something to say to each other.
    private void talk() {
        AtomicBoolean turn = new AtomicBoolean();
        Thread[] two = new Thread[2];
        CountDownLatch known = new CountDownLatch(1);
        for (int i = 0; i < 2; i++) {
            boolean mine = i == 0;
            two[i] = scheduler.start("talks", () -> {
                awaitQuietly(known);
                while (!over.get()) {
                    if (turn.compareAndSet(mine, !mine)) {
                        scheduler.unpark(two[mine ? 1 : 0]);
                    }
                    scheduler.park();
                }
                scheduler.unpark(two[mine ? 1 : 0]);
            });
        }
        known.countDown();
    }

    private static void awaitQuietly(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
