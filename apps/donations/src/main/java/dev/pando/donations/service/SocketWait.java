package dev.pando.donations.service;

import dev.pando.core.spi.Host;
import dev.pando.core.spi.Scheduler;
import io.helidon.webserver.CloseConnectionException;
import java.util.OptionalLong;

/// Bounds the time for which the thread of a connection blocks on its socket. An interrupt closes the socket, and is
/// sent only while the thread is in [#until], so it never reaches a handler that talks to the ledger.
final class SocketWait {

    private final Host host;
    private final Thread thread = Thread.currentThread();

    // Guarded by this.
    private OptionalLong evictableSince = OptionalLong.empty();
    private boolean isWaiting;
    private boolean isAborted;

    SocketWait(Host host) {
        this.host = host;
    }

    /// Runs a read or a write.
    ///
    /// @param deadline by the host's clock, in nanoseconds
    /// @param since since when the client has kept the connection waiting; empty if it must not be evicted
    /// @throws CloseConnectionException after the deadline or an eviction
    void until(long deadline, OptionalLong since, Runnable io) {
        synchronized (this) {
            if (isAborted || host.clock().nanos() - deadline >= 0) {
                isAborted = true;
                throw closed();
            }
            isWaiting = true;
            evictableSince = since;
        }
        Scheduler.Timer timer = host.scheduler().at(deadline, this::abort);
        try {
            io.run();
        } finally {
            timer.cancel();
            synchronized (this) {
                isWaiting = false;
                evictableSince = OptionalLong.empty();
            }
        }
        if (isAborted()) {
            throw closed();
        }
    }

    /// Empty unless the connection waits for its client now, and may be evicted.
    synchronized OptionalLong evictableSince() {
        return isAborted ? OptionalLong.empty() : evictableSince;
    }

    /// Closes the connection if it may be evicted now.
    synchronized boolean evict() {
        if (evictableSince().isEmpty()) {
            return false;
        }
        abort();
        return true;
    }

    private synchronized void abort() {
        if (isWaiting) {
            isAborted = true;
            host.scheduler().interrupt(thread);
        }
    }

    private synchronized boolean isAborted() {
        return isAborted;
    }

    private static CloseConnectionException closed() {
        return new CloseConnectionException("the client is too slow");
    }
}
