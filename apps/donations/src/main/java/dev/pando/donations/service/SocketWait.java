package dev.pando.donations.service;

import dev.pando.core.spi.Host;
import dev.pando.core.spi.Scheduler;
import io.helidon.webserver.CloseConnectionException;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/// Bounds the time for which the thread of a connection blocks on its socket. An interrupt closes the socket, and is
/// sent only while the thread is in [#until], so it never reaches a handler that talks to the ledger.
///
/// A timer for each read and write would cost two insertions into the host's timer queue for each request. So one
/// timer stays set across waits, no later than the current deadline. If it fires early, it is set again.
final class SocketWait {

    private final Host host;
    private final Thread thread = Thread.currentThread();

    // Guarded by this.
    private OptionalLong evictableSince = OptionalLong.empty();
    private boolean isWaiting;
    private boolean isAborted;
    private long deadline;
    private Scheduler.@Nullable Timer timer;
    private long timerDue;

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
            this.deadline = deadline;
            if (timer == null || deadline - timerDue < 0) {
                setTimer();
            }
        }
        try {
            io.run();
        } finally {
            synchronized (this) {
                isWaiting = false;
                evictableSince = OptionalLong.empty();
            }
        }
        if (isAborted()) {
            throw closed();
        }
    }

    private synchronized void setTimer() {
        cancelTimer();
        timerDue = deadline;
        timer = host.scheduler().at(deadline, this::checkDeadline);
    }

    /// Call it after the last wait, so that the host does not keep a closed connection.
    synchronized void cancelTimer() {
        if (timer != null) {
            timer.cancel();
            timer = null;
        }
    }

    private synchronized void checkDeadline() {
        if (!isWaiting) {
            cancelTimer();
        } else if (host.clock().nanos() - deadline >= 0) {
            abort();
        } else {
            setTimer();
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
