package dev.pando.core.spi;

import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/// A platform thread that runs while this JVM has a [Host].
///
/// Its body monitors virtual threads, so it must never wait for one. It must not take a lock that an unmounted
/// virtual thread may hold, such as that of a logger.
final class GuardThread {

    private final String name;
    private final Runnable body;

    private int hosts;
    private volatile @Nullable Thread thread;

    /// @param body the thread's code. It must return soon after [#isNeeded] has returned `false`
    GuardThread(String name, Runnable body) {
        this.name = name;
        this.body = body;
    }

    /// Registers one more host.
    synchronized void enter() {
        hosts++;
        if (thread == null) {
            Thread created = Thread.ofPlatform()
                    .daemon()
                    .name(name)
                    .inheritInheritableThreadLocals(false)
                    .unstarted(body);
            created.setContextClassLoader(null);
            thread = created;
            created.start();
        }
    }

    synchronized void leave() {
        hosts--;
        if (hosts == 0) {
            wake();
        }
    }

    /// Whether this JVM still has a host. The guard thread calls this before it ends, so a new host either keeps
    /// the thread running or starts a new one.
    synchronized boolean isNeeded() {
        if (hosts == 0) {
            thread = null;
        }
        return hosts > 0;
    }

    /// As [#isNeeded], but the thread keeps running whatever the answer is.
    synchronized boolean isWanted() {
        return hosts > 0;
    }

    /// Parks the guard thread for a time. Returns early after [#wake].
    void pause(long nanos) {
        LockSupport.parkNanos(nanos);
        // Ignore interrupts: code that interrupts all threads does not mean this one.
        Thread.interrupted();
    }

    /// Parks the guard thread until [#wake]. May return spuriously.
    void sleep() {
        LockSupport.park();
        Thread.interrupted();
    }

    void wake() {
        LockSupport.unpark(thread);
    }
}
