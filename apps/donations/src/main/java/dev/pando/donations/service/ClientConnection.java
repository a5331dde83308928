package dev.pando.donations.service;

import dev.pando.core.spi.Host;
import io.helidon.common.buffers.DataReader;
import io.helidon.common.buffers.DataWriter;
import io.helidon.common.socket.PeerInfo;
import io.helidon.http.HeaderNames;
import io.helidon.http.HeaderValues;
import io.helidon.http.Headers;
import io.helidon.http.WritableHeaders;
import io.helidon.webserver.CloseConnectionException;
import io.helidon.webserver.ConnectionContext;
import io.helidon.webserver.ListenerContext;
import io.helidon.webserver.Router;
import io.helidon.webserver.http.ServerResponse;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import org.jspecify.annotations.Nullable;

/// One connection as Helidon's HTTP/1.1 server sees it: framed by [RequestFraming], timed by [ClientSocket].
///
/// A request has one deadline, from its first byte to the last byte of its body.
final class ClientConnection implements ConnectionContext {

    /// The connection whose request the calling thread answers.
    static final ScopedValue<ClientConnection> CURRENT = ScopedValue.newInstance();

    /// Longer than the 60 seconds of nginx and of most load balancers, so that they close first.
    private static final Duration KEEP_ALIVE_TIMEOUT = Duration.ofSeconds(75);

    private static final Duration LINGER_TIMEOUT = Duration.ofSeconds(1);
    private static final long UNKNOWN_LENGTH = Long.MAX_VALUE;

    private final ConnectionContext accepted;
    private final Duration requestTimeout;
    private final ClientSocket socket;
    private final RequestFraming framing;
    private final DataReader reader = DataReader.create(this::next);

    private Duration idleTimeout;
    private boolean wantsClose;
    private boolean isLastRequest;

    ClientConnection(ConnectionContext accepted, Host host, Duration requestTimeout) {
        this.accepted = accepted;
        this.requestTimeout = requestTimeout;
        this.idleTimeout = requestTimeout;
        this.socket = new ClientSocket(accepted.dataReader(), accepted.dataWriter(), host, requestTimeout);
        this.framing = new RequestFraming(socket);
    }

    SocketWait waiting() {
        return socket.waiting();
    }

    /// Whether Helidon still parses the request line or the headers.
    boolean isInHeaders() {
        return framing.isInHeaders();
    }

    /// Gives an authorized upload this much time from now, and protects it from eviction.
    void allowUpload(Duration time) {
        socket.readWithin(time, false);
    }

    /// Prepares a response of unknown length. HTTP/1.0 has no chunks: there the body ends with the connection. Helidon
    /// writes no chunks if it has a length, and [#sending] removes that length again.
    void stream(ServerResponse response) {
        if (framing.isHttp10()) {
            response.contentLength(UNKNOWN_LENGTH);
        }
    }

    /// Helidon has read the headers of a request.
    void received(Headers headers) {
        wantsClose = headers.containsToken(HeaderValues.CONNECTION_CLOSE);
        if (headers.contains(HeaderNames.TRANSFER_ENCODING)) {
            framing.expectChunks();
            return;
        }
        try {
            framing.expectBody(headers.contentLength().orElse(0));
        } catch (IllegalArgumentException e) {
            // Helidon answers 400 next, and closes the connection.
            framing.expectBody(0);
        }
    }

    /// Helidon is about to write the headers of a response.
    void sending(Headers headers) {
        isLastRequest |= wantsClose || headers.containsToken(HeaderValues.CONNECTION_CLOSE);
        if (headers.contentLength().orElse(0) == UNKNOWN_LENGTH && headers instanceof WritableHeaders<?> writable) {
            writable.remove(HeaderNames.CONTENT_LENGTH);
        }
    }

    /// Discards the rest of a refused body. Closing a socket with unread data resets the connection, and the client may
    /// then lose the response (RFC 9112, 9.6).
    void linger() {
        socket.readWithin(LINGER_TIMEOUT, true);
        try {
            while (framing.isInBody()) {
                framing.next();
            }
        } catch (CloseConnectionException | Problem e) {
            // The connection is closed in any case.
        }
    }

    private byte @Nullable [] next() {
        if (isLastRequest) {
            return null;
        }
        if (framing.isComplete()) {
            socket.readWithin(idleTimeout, true);
            socket.awaitData();
            socket.readWithin(requestTimeout, true);
            idleTimeout = KEEP_ALIVE_TIMEOUT;
        }
        return framing.next();
    }

    @Override
    public DataReader dataReader() {
        return reader;
    }

    @Override
    public DataWriter dataWriter() {
        return socket;
    }

    @Override
    public ListenerContext listenerContext() {
        return accepted.listenerContext();
    }

    @Override
    public ExecutorService executor() {
        return accepted.executor();
    }

    @Override
    public Router router() {
        return accepted.router();
    }

    @Override
    public PeerInfo remotePeer() {
        return accepted.remotePeer();
    }

    @Override
    public PeerInfo localPeer() {
        return accepted.localPeer();
    }

    @Override
    public boolean isSecure() {
        return accepted.isSecure();
    }

    @Override
    public String socketId() {
        return accepted.socketId();
    }

    @Override
    public String childSocketId() {
        return accepted.childSocketId();
    }
}
