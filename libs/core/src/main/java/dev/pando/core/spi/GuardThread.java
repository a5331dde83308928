package dev.pando.core.spi;

import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/// A platform thread that runs while this JVM has a [Host].
///
/// What it runs looks after virtual threads, so it must not wait for one: it takes no lock that a virtual thread may
/// hold while that one has no carrier. A logger can have such a lock.
final class GuardThread {

    private final String name;
    private final Runnable body;

    private int hosts;
    private volatile @Nullable Thread thread;

    /// @param body returns soon after [#isNeeded] says `false`
    GuardThread(String name, Runnable body) {
        this.name = name;
        this.body = body;
    }

    /// For one host more.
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

    /// The thread asks before it ends, so the next host either keeps it or starts another one.
    synchronized boolean isNeeded() {
        if (hosts == 0) {
            thread = null;
        }
        return hosts > 0;
    }

    /// As [#isNeeded], for a thread that goes on in any case.
    synchronized boolean isWanted() {
        return hosts > 0;
    }

    /// For the thread itself. Returns early after [#wake].
    void pause(long nanos) {
        LockSupport.parkNanos(nanos);
        // Whoever interrupts all threads does not mean this one.
        Thread.interrupted();
    }

    /// For the thread itself. Returns after [#wake], or for no reason.
    void sleep() {
        LockSupport.park();
        Thread.interrupted();
    }

    void wake() {
        LockSupport.unpark(thread);
    }
}
