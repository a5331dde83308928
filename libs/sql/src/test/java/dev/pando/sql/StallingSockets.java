package dev.pando.sql;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.SocketFactory;

/// Sockets for PostgreSQL's driver that can freeze once, between a batch of the store and its `commit`.
public final class StallingSockets extends SocketFactory {

    /// A socket that sends this text is partitioned. The server gets nothing further, and no reset either.
    static final String LOST_FROM_HERE = "lost from here";

    /// How often each thread has sent a request and waited for its answer.
    static final ThreadLocal<AtomicInteger> ROUND_TRIPS = ThreadLocal.withInitial(AtomicInteger::new);

    static final AtomicBoolean ARMED = new AtomicBoolean();
    static final Semaphore THAWED = new Semaphore(0);

    private static final String SYNC = "S\0\0\0\4";

    /// The driver calls it.
    public StallingSockets() {}

    @Override
    public Socket createSocket() {
        var partitioned = new AtomicBoolean();
        return new Socket() {
            @Override
            public OutputStream getOutputStream() throws IOException {
                return new Stalling(super.getOutputStream(), partitioned);
            }

            @Override
            public void close() throws IOException {
                if (!partitioned.get()) {
                    super.close();
                }
            }
        };
    }

    private static final class Stalling extends FilterOutputStream {

        private final AtomicBoolean partitioned;

        Stalling(OutputStream out, AtomicBoolean partitioned) {
            super(out);
            this.partitioned = partitioned;
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            if (partitioned.get()) {
                return;
            }
            String text = new String(bytes, offset, length, ISO_8859_1);
            if (text.endsWith(SYNC)) {
                ROUND_TRIPS.get().incrementAndGet();
            }
            if (text.contains(LOST_FROM_HERE)) {
                partitioned.set(true);
                out.write(bytes, offset, text.indexOf(LOST_FROM_HERE));
                return;
            }
            int commit = text.lastIndexOf(" commit\0");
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
