package dev.pando.cluster.internal.jgroups;

import java.io.EOFException;
import java.io.IOException;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.SSLException;
import org.jgroups.logging.CustomLogFactory;
import org.jgroups.logging.Log;
import org.jgroups.logging.LogFactory;
import org.jgroups.logging.Slf4jLogImpl;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Rate-limits the warnings and errors of each JGroups logger. JGroups logs a stack trace for each unreadable
/// frame, so an attacker could fill the disk.
class RateLimitedLog extends Slf4jLogImpl {

    private static final int LINES_MAX = 5;
    private static final long INTERVAL_NANOS = 1_000_000_000L;
    /// Harmless, although JGroups logs an error: when both ends close a connection, one close message comes too
    /// late.
    private static final String GOODBYE = "failed sending graceful close";
    /// Harmless, although JGroups warns: a joining node may answer another before it knows its address. It then
    /// asks for the address and retransmits.
    private static final String NO_ADDRESS_YET = "no physical address for %s";
    /// A reader warns of this when its connection ends, even if its own node closed it. TLS failures are reported
    /// separately, and the nodes reconnect.
    private static final String UNREAD = "failed handling message";
    private static final String CLOSED = "Stream closed";
    /// JGroups logs this when no node admits this one. Pando reports that with the reason.
    private static final String NOT_LET_IN = "JOIN(%s) sent to %s timed out";
    private static final String GOES_ON_ALONE = "too many JOIN attempts";
    /// Harmless, although JGroups warns: the acknowledgement comes from a node that is not in this node's view.
    /// The next acknowledgement covers it.
    private static final String NO_MEMBER_YET = "ack-table doesn't have an entry";
    /// Harmless, although JGroups warns: a peer closed its connection before its greeting.
    private static final String NOT_GREETED = "failed accepting connection";

    private final Logger logger;
    private final AtomicLong ends = new AtomicLong(System.nanoTime() + INTERVAL_NANOS);
    private final AtomicInteger lines = new AtomicInteger();
    private final AtomicLong kept = new AtomicLong();

    private static final class Factory implements CustomLogFactory {
        /// Our subclasses of JGroups' protocols log under their superclass, so the log level of JGroups applies to
        /// them.
        @Override
        public Log getLog(Class<?> type) {
            Class<?> parent = type.getSuperclass();
            boolean isOurs = type.getName().startsWith("dev.pando.");
            return isOurs && parent != null && parent != Object.class ? getLog(parent) : getLog(type.getName());
        }

        @Override
        public Log getLog(String category) {
            return new RateLimitedLog(LoggerFactory.getLogger(category));
        }
    }

    RateLimitedLog(Logger logger) {
        super(Locale.ROOT, logger);
        this.logger = logger;
    }

    /// Installs this logger for JGroups in the whole JVM, unless another one is configured.
    static void install() {
        if (LogFactory.getCustomLogFactory() == null) {
            LogFactory.setCustomLogFactory(new Factory());
        }
    }

    private boolean may() {
        long now = System.nanoTime();
        long end = ends.get();
        if (now - end >= 0 && ends.compareAndSet(end, now + INTERVAL_NANOS)) {
            lines.set(0);
            long left = kept.getAndSet(0);
            if (left > 0) {
                logger.warn("{} more of these were not logged", left);
            }
        }
        if (lines.incrementAndGet() <= LINES_MAX) {
            return true;
        }
        kept.incrementAndGet();
        return false;
    }

    /// JGroups would format the line, whether it is wanted or not.
    @Override
    public void trace(String format, Object... args) {
        if (isTraceEnabled()) {
            super.trace(format, args);
        }
    }

    @Override
    public void debug(String format, Object... args) {
        if (isDebugEnabled()) {
            super.debug(format, args);
        }
    }

    @Override
    public void fatal(String message) {
        if (may()) {
            super.fatal(message);
        }
    }

    @Override
    public void fatal(String format, Object... args) {
        if (may()) {
            super.fatal(format, args);
        }
    }

    @Override
    public void fatal(String message, Throwable cause) {
        if (may()) {
            super.fatal(message, cause);
        }
    }

    @Override
    public void error(String message) {
        if (may()) {
            super.error(message);
        }
    }

    @Override
    public void error(String format, Object... args) {
        if (format.contains(GOODBYE)) {
            debug(format, args);
        } else if (may()) {
            super.error(format, args);
        }
    }

    @Override
    public void error(String message, Throwable cause) {
        if (may()) {
            super.error(message, cause);
        }
    }

    @Override
    public void warn(String message) {
        if (may()) {
            super.warn(message);
        }
    }

    @Override
    public void warn(String format, Object... args) {
        boolean isExpected = format.contains(NO_ADDRESS_YET)
                || format.contains(NO_MEMBER_YET)
                || format.contains(NOT_LET_IN)
                || format.contains(GOES_ON_ALONE)
                || (format.contains(NOT_GREETED) && args[args.length - 1] instanceof EOFException);
        if (isExpected) {
            debug(format, args);
        } else if (may()) {
            super.warn(format, args);
        }
    }

    @Override
    public void warn(String message, Throwable cause) {
        boolean ended =
                cause instanceof SSLException || (cause instanceof IOException && CLOSED.equals(cause.getMessage()));
        if (message.contains(UNREAD) && ended) {
            debug(message, cause);
        } else if (may()) {
            super.warn(message, cause);
        }
    }
}
