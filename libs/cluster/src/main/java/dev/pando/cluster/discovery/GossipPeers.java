package dev.pando.cluster.discovery;

import dev.pando.core.spi.Clock;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/// The nodes whose heartbeats were received recently.
///
/// An incarnation that is received from several addresses keeps the first one, until that has been silent for a
/// long time. It is remembered for as long as its heartbeats could be replayed, which is longer than it is listed.
final class GossipPeers {

    /// How long a node is listed after its last heartbeat.
    static final Duration PEER_TTL = Duration.ofSeconds(30);

    static final int STARTS_MAX = 1_000;

    private static final long PEER_TTL_NANOS = PEER_TTL.toNanos();
    private static final long RETENTION_NANOS =
            PEER_TTL.plus(GossipCodec.WINDOW.multipliedBy(2)).toNanos();

    private final Clock clock;
    private final SortedMap<Long, Start> starts = new TreeMap<>();

    /// @param endpointNanos the time of the last heartbeat from that endpoint
    /// @param nanos the time of the last heartbeat from any endpoint
    private record Start(Endpoint endpoint, long endpointNanos, long count, long nanos) {}

    enum Outcome {
        NEW,
        KNOWN,
        REPEATED,
        FULL
    }

    GossipPeers(Clock clock) {
        this.clock = clock;
    }

    synchronized Outcome hear(long id, long count, Endpoint endpoint) {
        long now = clock.nanos();
        starts.values().removeIf(start -> now - start.nanos >= RETENTION_NANOS);
        Start known = starts.get(id);
        if (known == null && starts.size() == STARTS_MAX) {
            return Outcome.FULL;
        }
        if (known != null && count <= known.count) {
            return Outcome.REPEATED;
        }
        if (known == null || !counts(known, now)) {
            starts.put(id, new Start(endpoint, now, count, now));
            return Outcome.NEW;
        }
        long endpointNanos = known.endpoint.equals(endpoint) ? now : known.endpointNanos;
        starts.put(id, new Start(known.endpoint, endpointNanos, count, now));
        return Outcome.KNOWN;
    }

    synchronized List<Endpoint> endpoints() {
        long now = clock.nanos();
        return starts.values().stream()
                .filter(start -> counts(start, now))
                .map(Start::endpoint)
                .sorted()
                .distinct()
                .toList();
    }

    private static boolean counts(Start start, long now) {
        return now - start.endpointNanos < PEER_TTL_NANOS;
    }
}
