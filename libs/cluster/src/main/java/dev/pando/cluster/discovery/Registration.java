package dev.pando.cluster.discovery;

import dev.pando.cluster.discovery.NodeTable.Listed;
import dev.pando.cluster.discovery.NodeTable.Row;
import dev.pando.core.spi.Host;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A node's row in a [NodeTable], and its copy of the other rows. Each lookup renews the row. Thread-safe.
///
/// **Problem.** A node connects to its peers right after it has written its row, so their copies lack its key. But
/// anybody can present an unknown key, and must not be able to flood the database that way.
///
/// **Approach.** An unknown key waits for a read that began after it was presented. Reads run one at a time, at most
/// ten a second, and each one serves all keys that were waiting.
///
/// **Invariant.** A key whose row was committed before the handshake is accepted, if the table answers in time. While
/// it does not, the keys of the last answer are accepted, and no others.
final class Registration implements Discovery {

    private static final Logger log = LoggerFactory.getLogger(Topology.class);

    /// Both sides of a TLS handshake may wait this long, within its 15 seconds.
    private static final Duration KEY_TIMEOUT = Duration.ofSeconds(5);

    private static final Duration KEY_READ_INTERVAL = Duration.ofMillis(100);
    private static final Duration DELETE_TIMEOUT = Duration.ofSeconds(2);

    private final NodeTable table;
    private final Row own;
    private final Host host;
    private final SerialCalls writes;
    /// Separate from the writes, which may wait for a lock.
    private final SerialCalls keyReads;

    private final AtomicLong keyReadsBegun = new AtomicLong();
    private volatile long nextKeyReadNanos;
    private volatile List<Listed> lastKeyRead = List.of();
    /// The result of the last renewal or read.
    private volatile List<Listed> rows = List.of();

    Registration(NodeTable table, Row own, Host host) {
        this.table = table;
        this.own = own;
        this.host = host;
        writes = new SerialCalls(host);
        keyReads = new SerialCalls(host);
        nextKeyReadNanos = host.clock().nanos();
    }

    @Override
    public List<Endpoint> lookup(Duration timeout) throws Exception {
        return renew(timeout).stream().map(Row::endpoint).toList();
    }

    /// Renews this node's row, and returns the live rows, including that one.
    List<Row> renew(Duration timeout) throws Exception {
        List<Listed> found = writes.call(() -> table.renew(own), timeout);
        rows = found;
        return live(found);
    }

    /// The rows that were live at the last renewal or read.
    List<Row> live() {
        return live(rows);
    }

    private static List<Row> live(List<Listed> rows) {
        return rows.stream()
                .filter(listed -> listed.age().compareTo(NodeTable.STALE_AFTER) <= 0)
                .map(Listed::row)
                .toList();
    }

    /// Whether the last renewal or read has found the key.
    boolean wasListed(String fingerprint) {
        return contains(rows, fingerprint);
    }

    boolean isListed(String fingerprint) {
        if (wasListed(fingerprint)) {
            return true;
        }
        long begun = keyReadsBegun.get();
        try {
            return contains(keyReads.call(() -> readUnlessBegunSince(begun), KEY_TIMEOUT), fingerprint);
        } catch (Exception e) {
            // The topology warns when the table is unavailable, and the engine logs the refusal.
            log.debug("{} cannot look up the key {}", own.node(), fingerprint, e);
            return false;
        }
    }

    private List<Listed> readUnlessBegunSince(long begun) throws Exception {
        if (keyReadsBegun.get() == begun) {
            while (host.clock().nanos() - nextKeyReadNanos < 0) {
                host.scheduler().parkUntil(nextKeyReadNanos);
            }
            nextKeyReadNanos = host.clock().nanos() + KEY_READ_INTERVAL.toNanos();
            keyReadsBegun.incrementAndGet();
            // Stays empty if the read fails.
            lastKeyRead = List.of();
            lastKeyRead = table.read(own.cluster());
            rows = lastKeyRead;
        }
        return lastKeyRead;
    }

    private static boolean contains(List<Listed> rows, String fingerprint) {
        return rows.stream()
                .filter(listed -> listed.age().compareTo(NodeTable.EXPIRES_AFTER) <= 0)
                .flatMap(listed -> listed.row().fingerprint().stream())
                .anyMatch(fingerprint::equals);
    }

    @Override
    public void deregister() {
        try {
            var _ = writes.call(
                    () -> {
                        table.delete(own);
                        return own;
                    },
                    DELETE_TIMEOUT);
        } catch (Exception e) {
            log.info("{} could not delete its row, which will expire: {}", own.node(), e.getMessage());
        }
    }
}
