package dev.pando.donations.service;

import dev.pando.core.spi.Host;
import io.helidon.common.buffers.BufferData;
import io.helidon.common.buffers.DataReader;
import io.helidon.common.buffers.DataWriter;
import io.helidon.webserver.CloseConnectionException;
import java.time.Duration;
import java.util.OptionalLong;

/// The socket of one connection, with a deadline on every read and write. For the connection's thread only.
final class ClientSocket implements RequestFraming.Source, DataWriter {

    private final DataReader in;
    private final DataWriter out;
    private final Host host;
    private final Duration writeTimeout;
    private final SocketWait wait;

    private long readDeadline;
    private OptionalLong evictableSince = OptionalLong.empty();

    /// Bytes that can be read without blocking.
    private int buffered;

    ClientSocket(DataReader in, DataWriter out, Host host, Duration writeTimeout) {
        this.in = in;
        this.out = out;
        this.host = host;
        this.writeTimeout = writeTimeout;
        this.wait = new SocketWait(host);
    }

    /// For any thread.
    SocketWait waiting() {
        return wait;
    }

    /// Sets one deadline for all further reads.
    ///
    /// @param isEvictable whether a full server may close the connection earlier
    void readWithin(Duration time, boolean isEvictable) {
        long now = host.clock().nanos();
        readDeadline = now + time.toNanos();
        evictableSince = isEvictable ? OptionalLong.of(now) : OptionalLong.empty();
    }

    /// Blocks until there is a byte to read.
    void awaitData() {
        if (buffered == 0) {
            try {
                wait.until(readDeadline, evictableSince, in::ensureAvailable);
            } catch (DataReader.InsufficientDataAvailableException e) {
                throw new CloseConnectionException("the client has closed the connection", e);
            }
            buffered = in.available();
        }
    }

    @Override
    public byte read() {
        awaitData();
        buffered--;
        return in.read();
    }

    @Override
    public byte[] readUpTo(long max) {
        awaitData();
        int length = (int) Math.min(buffered, max);
        buffered -= length;
        return in.readBytes(length);
    }

    @Override
    public void write(BufferData... buffers) {
        timed(() -> out.write(buffers));
    }

    @Override
    public void write(BufferData buffer) {
        timed(() -> out.write(buffer));
    }

    @Override
    public void writeNow(BufferData... buffers) {
        timed(() -> out.writeNow(buffers));
    }

    @Override
    public void writeNow(BufferData buffer) {
        timed(() -> out.writeNow(buffer));
    }

    private void timed(Runnable write) {
        long now = host.clock().nanos();
        wait.until(now + writeTimeout.toNanos(), OptionalLong.of(now), write);
    }
}
