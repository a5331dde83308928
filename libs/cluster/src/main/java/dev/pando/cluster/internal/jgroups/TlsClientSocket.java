package dev.pando.cluster.internal.jgroups;

import dev.pando.cluster.internal.credentials.TlsContext;
import dev.pando.cluster.internal.credentials.TlsFailure;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;

/// The connecting side of a TLS connection.
///
/// In TLS 1.3 the client finishes its handshake before the server has checked its certificate. A refusal arrives
/// with the first read, on a JGroups thread that would log a stack trace without naming the peer. So JGroups gets
/// a plain socket that fails normally, and this class reports the reason.
final class TlsClientSocket extends Socket {

    private final TlsContext tls;
    private final ConnectionFailures contacts;
    private final AtomicBoolean closed = new AtomicBoolean();
    private volatile @Nullable SSLSocket secured;

    TlsClientSocket(TlsContext tls, ConnectionFailures contacts) {
        this.tls = tls;
        this.contacts = contacts;
    }

    /// Returns after the handshake.
    @Override
    public void connect(SocketAddress endpoint, int timeoutMillis) throws IOException {
        try {
            super.connect(endpoint, timeoutMillis);
        } catch (ConnectException e) {
            contacts.portClosed((InetSocketAddress) endpoint);
            throw e;
        }
        try {
            setSoTimeout(Math.toIntExact(TlsContext.HANDSHAKE_TIMEOUT.toMillis()));
            secured = tls.client(this);
            setSoTimeout(0);
            // From now on a close does not wait for the peer to read. Earlier, a refusal still had to reach the
            // peer.
            setSoLinger(true, 0);
        } catch (IOException e) {
            throw failed(e, ConnectionFailures.OFTEN);
        }
    }

    /// @param times how often it has to happen before it is logged, when it may be an accident
    private SocketException failed(IOException failure, int times) {
        TlsFailure why = tls.explain(failure);
        String peer = getInetAddress().getHostAddress() + ":" + getPort();
        contacts.refused(peer, why.text(), why.isCertain() ? 1 : times);
        return new SocketException(why.text(), failure);
    }

    /// The raw stream during the handshake, and the decrypted stream afterwards.
    @Override
    public InputStream getInputStream() throws IOException {
        SSLSocket inner = secured;
        return inner == null ? super.getInputStream() : new Input(inner.getInputStream());
    }

    /// As [#getInputStream].
    @Override
    public OutputStream getOutputStream() throws IOException {
        SSLSocket inner = secured;
        return inner == null ? super.getOutputStream() : inner.getOutputStream();
    }

    /// The inner socket says goodbye, and closes this one in its turn.
    @Override
    public void close() throws IOException {
        SSLSocket inner = secured;
        if (!closed.getAndSet(true) && inner != null) {
            inner.close();
        }
        super.close();
    }

    /// After the handshake a connection also ends because one of the two sides closes it.
    private SocketException ended(IOException failure) {
        return tls.explain(failure).isCertain() ? failed(failure, 1) : new SocketException("Socket closed", failure);
    }

    private final class Input extends FilterInputStream {

        Input(InputStream in) {
            super(in);
        }

        @Override
        public int read() throws IOException {
            try {
                return in.read();
            } catch (IOException e) {
                throw ended(e);
            }
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            try {
                return in.read(bytes, offset, length);
            } catch (IOException e) {
                throw ended(e);
            }
        }
    }
}
