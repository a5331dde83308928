package dev.pando.spring.internal.web;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// The thread that is writing to a response, so that another thread can abort that write.
///
/// A write to a client that has stopped reading, such as a sleeping laptop, blocks for a minute, and a graceful
/// shutdown waits for it. The Servlet API cannot close a connection, which leaves interrupts. Tomcat ignores one that
/// ends its wait, but fails the write if another one is pending when it tries again. So they are repeated.
public final class BlockingWriter {

    private static final Duration GRACE = Duration.ofMillis(500);

    /// On a busy machine it can take seconds until an interrupt meets the running writer.
    private static final Duration INTERRUPTS_MAX = Duration.ofSeconds(20);

    private @Nullable Thread thread;
    private boolean interrupted;

    public synchronized void enter() {
        thread = Thread.currentThread();
    }

    /// No interrupt from this class reaches the thread afterwards.
    public synchronized void leave() {
        thread = null;
        if (interrupted) {
            var _ = Thread.interrupted();
        }
    }

    /// Returns whether a thread was writing.
    public synchronized boolean interrupt() {
        if (thread == null) {
            return false;
        }
        interrupted = true;
        thread.interrupt();
        return true;
    }

    /// Aborts the current write, unless it ends by itself soon. Does not block.
    public void abortSoon() {
        if (isWriting()) {
            Thread.ofVirtual().name("pando-abort-write").start(this::abortAfterGrace);
        }
    }

    private synchronized boolean isWriting() {
        return thread != null;
    }

    private void abortAfterGrace() {
        try {
            Thread.sleep(GRACE);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (isWriting()) {
            // A virtual thread would keep its carrier from the writer.
            Thread.ofPlatform().name("pando-abort-write").daemon().start(this::interruptUntilLeft);
        }
    }

    private void interruptUntilLeft() {
        long deadline = System.nanoTime() + INTERRUPTS_MAX.toNanos();
        while (interrupt() && System.nanoTime() - deadline < 0) {
            Thread.onSpinWait();
        }
    }
}
