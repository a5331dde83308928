package dev.pando.sql;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.net.SocketFactory;

/// Sockets for PostgreSQL's driver that can freeze once, between a batch of the store and its `commit`.
public final class StallingSockets extends SocketFactory {

    static final AtomicBoolean ARMED = new AtomicBoolean();
    static final Semaphore THAWED = new Semaphore(0);

    /// The driver calls it.
    public StallingSockets() {}

    @Override
    public Socket createSocket() {
        return new Socket() {
            @Override
            public OutputStream getOutputStream() throws IOException {
                return new Stalling(super.getOutputStream());
            }
        };
    }

    private static final class Stalling extends FilterOutputStream {

        Stalling(OutputStream out) {
            super(out);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            int commit = new String(bytes, offset, length, ISO_8859_1).lastIndexOf(" commit\0");
            int sent = 0;
            if (commit >= 0 && ARMED.getAndSet(false)) {
                sent = commit;
                out.write(bytes, offset, sent);
                THAWED.acquireUninterruptibly();
            }
            out.write(bytes, offset + sent, length - sent);
        }
    }

    @Override
    public Socket createSocket(String host, int port) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Socket createSocket(String host, int port, InetAddress local, int localPort) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Socket createSocket(InetAddress host, int port) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Socket createSocket(InetAddress host, int port, InetAddress local, int localPort) {
        throw new UnsupportedOperationException();
    }
}
