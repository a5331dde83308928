package dev.pando.donations.service;

import dev.pando.core.spi.Host;
import io.helidon.common.buffers.BufferData;
import io.helidon.common.concurrency.limits.Limit;
import io.helidon.http.Headers;
import io.helidon.webserver.ConnectionContext;
import io.helidon.webserver.http1.Http1Config;
import io.helidon.webserver.http1.Http1ConnectionListener;
import io.helidon.webserver.http1.Http1ConnectionSelector;
import io.helidon.webserver.spi.ServerConnection;
import io.helidon.webserver.spi.ServerConnectionSelector;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The open connections of a server. When all are taken, a new one evicts the connection that has waited longest for
/// its client, so idle and slow clients cannot lock out probes. There always is such a connection: far fewer than
/// [#MAX] can be in a handler ([ServiceLimits#concurrent]) or in a stream ([Mounted], [ChangesApi]).
final class Connections implements ServerConnectionSelector {

    static final int MAX = 4_096;

    /// Helidon stops accepting at this number. The difference is room for new connections while evicted ones close.
    static final int ACCEPTED_MAX = MAX + 256;

    private static final int HEADER_BYTES_MAX = 16 * 1024;
    private static final Logger log = LoggerFactory.getLogger(DonationService.class);

    private final Host host;
    private final Duration requestTimeout;
    private final Set<SocketWait> open = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean isFull = new AtomicBoolean();

    private final Http1ConnectionSelector http = Http1ConnectionSelector.builder()
            .config(Http1Config.builder()
                    .maxHeadersSize(HEADER_BYTES_MAX)
                    .addReceiveListener(new Http1ConnectionListener() {
                        @Override
                        public void headers(ConnectionContext connection, Headers headers) {
                            ((ClientConnection) connection).received(headers);
                        }
                    })
                    .addSendListener(new Http1ConnectionListener() {
                        @Override
                        public void headers(ConnectionContext connection, Headers headers) {
                            ((ClientConnection) connection).sending(headers);
                        }
                    })
                    .build())
            .build();

    Connections(Host host, Duration requestTimeout) {
        this.host = host;
        this.requestTimeout = requestTimeout;
    }

    @Override
    public int bytesToIdentifyConnection() {
        return 0;
    }

    @Override
    public Support supports(BufferData data) {
        return Support.SUPPORTED;
    }

    @Override
    public Set<String> supportedApplicationProtocols() {
        return http.supportedApplicationProtocols();
    }

    @Override
    public ServerConnection connection(ConnectionContext accepted) {
        var client = new ClientConnection(accepted, host, requestTimeout);
        ServerConnection server = http.connection(client);
        return new ServerConnection() {
            @Override
            public void handle(Limit limit) throws InterruptedException {
                serve(client, server, limit);
            }

            @Override
            public Duration idleTime() {
                return server.idleTime();
            }

            @Override
            public void close(boolean interrupt) {
                server.close(interrupt);
            }
        };
    }

    private void serve(ClientConnection client, ServerConnection server, Limit limit) throws InterruptedException {
        open.add(client.waiting());
        try {
            makeRoom();
            ScopedValue.where(ClientConnection.CURRENT, client).call(() -> {
                server.handle(limit);
                return server;
            });
        } finally {
            client.linger();
            client.waiting().cancelTimer();
            open.remove(client.waiting());
        }
    }

    private void makeRoom() {
        if (open.size() <= MAX / 2) {
            isFull.set(false);
        }
        if (open.size() > MAX && !isFull.getAndSet(true)) {
            log.warn("all {} HTTP connections are taken; new ones evict those that are idle or slow", MAX);
        }
        boolean hasCandidates = true;
        while (open.size() > MAX && hasCandidates) {
            hasCandidates = evictOldest();
        }
    }

    /// Returns `false` if no connection waits for its client.
    private boolean evictOldest() {
        SocketWait oldest = null;
        long oldestSince = 0;
        for (SocketWait connection : open) {
            OptionalLong since = connection.evictableSince();
            if (since.isPresent() && (oldest == null || since.getAsLong() - oldestSince < 0)) {
                oldest = connection;
                oldestSince = since.getAsLong();
            }
        }
        if (oldest != null && oldest.evict()) {
            open.remove(oldest);
        }
        return oldest != null;
    }
}
