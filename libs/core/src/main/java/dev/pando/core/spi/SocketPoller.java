package dev.pando.core.spi;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Waits for sockets where processes run: a carrier that has nothing else to do waits for them itself.
///
/// Whoever waits for a socket on a virtual thread of the JDK is woken by way of one or two others, and a platform
/// thread that reads has to wake a carrier for whoever gets the message. Here the carrier that the socket wakes runs
/// the reader next, and then those whom the reader has made ready, as a scheduler of the BEAM does. While others wait
/// for the carrier, it looks at the sockets between them.
///
/// There is one for all sockets of a JVM. While there are any, there is one carrier more, since one of them may always
/// be waiting. See `docs/internals/adr/0025-carriers-wait-for-sockets.md`.
public final class SocketPoller {

    private static final Logger log = LoggerFactory.getLogger(SocketPoller.class);

    /// None where the JDK does not let us.
    private static final @Nullable SocketPoller OF_JVM =
            Carriers.OF_JVM == null || !Carriers.OF_JVM.mayWait() ? null : new SocketPoller(Carriers.OF_JVM);

    /// How often it looks at the sockets while others wait for its carrier.
    private static final long POLL_INTERVAL = TimeUnit.MICROSECONDS.toNanos(50);

    private static final long RETRY_INTERVAL = TimeUnit.MILLISECONDS.toNanos(10);

    private final Carriers carriers;
    private final Selector selector;
    private final Runnable step = this::poll;
    private long lastLook;

    /// Changed with the lock only.
    private volatile int watches;

    private boolean running;

    private SocketPoller(Carriers carriers) {
        this.carriers = carriers;
        try {
            this.selector = Selector.open();
        } catch (IOException e) {
            throw new UncheckedIOException("sockets cannot be waited for: " + e.getMessage(), e);
        }
    }

    /// The one of this JVM; none unless [JdkThreads#areOpen] and there are carriers enough, see [MinRunnable].
    public static Optional<SocketPoller> ofJvm() {
        return Optional.ofNullable(OF_JVM);
    }

    /// A virtual thread that has its turn among the processes, not started yet. It inherits nothing.
    public Thread newThread(String name, Runnable body) {
        return JdkThreads.newThread(carriers, name, body);
    }

    /// Begins to look after a channel, which does not block from now on.
    ///
    /// @throws IOException when the channel is closed
    public Watch watch(SelectableChannel channel) throws IOException {
        channel.configureBlocking(false);
        Watch watch = new Watch(channel.register(selector, 0));
        enter();
        return watch;
    }

    private synchronized void enter() {
        watches++;
        if (!running) {
            running = true;
            carriers.grow(1);
            carriers.execute(step);
        }
    }

    private synchronized void leave() {
        watches--;
        selector.wakeup();
    }

    /// Whatever happens here, there is a next time: without it no socket would ever be heard again.
    private void poll() {
        carriers.left();
        boolean over = false;
        try {
            look();
            over = watches == 0 && isOver();
        } catch (IOException | RuntimeException | Error e) {
            log.error("cannot wait for the sockets of this JVM, and tries again in a moment", e);
            LockSupport.parkNanos(RETRY_INTERVAL);
        }
        if (!over) {
            lineUp();
        }
    }

    private void lineUp() {
        boolean inLine = false;
        while (!inLine) {
            try {
                carriers.stay(step);
                inLine = true;
            } catch (OutOfMemoryError e) {
                LockSupport.parkNanos(RETRY_INTERVAL);
            }
        }
    }

    private void look() throws IOException {
        if (carriers.isFree()) {
            selector.select(SocketPoller::tellWhenFree);
            lastLook = System.nanoTime();
        } else if (System.nanoTime() - lastLook >= POLL_INTERVAL) {
            selector.selectNow(SocketPoller::tellWhenBusy);
            lastLook = System.nanoTime();
        }
    }

    private synchronized boolean isOver() throws IOException {
        if (watches > 0) {
            return false;
        }
        // A closed channel is given back to the system by the next look.
        selector.selectNow();
        running = false;
        carriers.grow(-1);
        return true;
    }

    private static void tellWhenFree(SelectionKey key) {
        ((Watch) key.attachment()).tell(key, true);
    }

    private static void tellWhenBusy(SelectionKey key) {
        ((Watch) key.attachment()).tell(key, false);
    }

    /// What is known of one channel. One thread may wait for input and one for room, of whatever kind they are.
    public final class Watch implements AutoCloseable {

        private final Side input;
        private final Side room;
        private volatile boolean closed;

        private Watch(SelectionKey key) {
            input = new Side(key, SelectionKey.OP_READ);
            room = new Side(key, SelectionKey.OP_WRITE);
            key.attach(this);
        }

        /// Waits until something can be read, the end included, or the watch is closed. May return for no reason. An
        /// interrupt does not end it, and is not lost.
        ///
        /// @param nanos how long at most; 0 is for as long as it takes
        /// @return `false` when the time is over
        public boolean awaitInput(long nanos) {
            return input.await(nanos);
        }

        /// As [#awaitInput], until something can be written.
        public void awaitRoom() {
            room.await(0);
        }

        /// To be called when the channel has been closed: lets go whoever waits.
        @Override
        public void close() {
            synchronized (this) {
                if (closed) {
                    return;
                }
                closed = true;
            }
            input.tell(false);
            room.tell(false);
            leave();
        }

        /// For tests.
        boolean asksForInput() {
            return input.asked;
        }

        private void tell(SelectionKey key, boolean free) {
            int ready;
            try {
                ready = key.readyOps();
            } catch (CancelledKeyException e) {
                // Closed right now; whoever waits is told by that.
                return;
            }
            if ((ready & SelectionKey.OP_READ) != 0) {
                input.tell(free);
            }
            if ((ready & SelectionKey.OP_WRITE) != 0) {
                room.tell(free);
            }
        }

        /// One direction. The selector says again and again that it is ready until somebody has read or written, so it
        /// is asked no more when that would keep a carrier busy.
        private final class Side {

            private final SelectionKey key;
            private final int operation;
            private final AtomicReference<@Nullable Thread> waiter = new AtomicReference<>();
            private volatile boolean asked;

            Side(SelectionKey key, int operation) {
                this.key = key;
                this.operation = operation;
            }

            boolean await(long nanos) {
                Thread caller = Thread.currentThread();
                long start = nanos == 0 ? 0 : System.nanoTime();
                boolean interrupted = false;
                boolean late = false;
                waiter.set(caller);
                if (!asked) {
                    ask();
                }
                while (waiter.get() == caller && !closed && !late) {
                    if (nanos == 0) {
                        LockSupport.park(this);
                    } else {
                        long left = nanos - (System.nanoTime() - start);
                        late = left <= 0;
                        LockSupport.parkNanos(this, left);
                    }
                    interrupted |= Thread.interrupted();
                }
                waiter.compareAndSet(caller, null);
                if (interrupted) {
                    caller.interrupt();
                }
                return !late;
            }

            private void ask() {
                asked = true;
                try {
                    key.interestOpsOr(operation);
                    selector.wakeup();
                } catch (CancelledKeyException e) {
                    // The channel is closed, and so will be the watch.
                }
            }

            void tell(boolean free) {
                Thread told = waiter.getAndSet(null);
                if (told != null) {
                    LockSupport.unpark(told);
                } else if (free) {
                    rest();
                }
            }

            /// Whoever begins to wait meanwhile either sees that nobody asks, or is seen.
            private void rest() {
                try {
                    key.interestOpsAnd(~operation);
                } catch (CancelledKeyException e) {
                    return;
                }
                asked = false;
                if (waiter.get() != null) {
                    ask();
                }
            }
        }
    }
}
