package dev.pando.observer.http;

import dev.pando.core.spi.Host;
import dev.pando.core.spi.Scheduler;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;

/// Interrupts the thread of a request that takes too long, which closes its connection.
final class TimeLimit implements AutoCloseable {

    private final Host host;
    private final Duration limit;
    private final Thread thread = Thread.currentThread();
    private Scheduler.Timer timer;

    /// Begins now, for the calling thread.
    TimeLimit(Host host, Duration limit) {
        this.host = host;
        this.limit = limit;
        this.timer = start();
    }

    private Scheduler.Timer start() {
        long deadline = host.clock().nanos() + limit.toNanos();
        return host.scheduler().at(deadline, () -> host.scheduler().interrupt(thread));
    }

    /// Holds from now on for each write alone: an answer may go on for as long as its client reads.
    OutputStream forEachWrite(OutputStream out) {
        close();
        return new FilterOutputStream(out) {
            @Override
            public void write(byte[] bytes, int from, int length) throws IOException {
                timed(() -> out.write(bytes, from, length));
            }

            @Override
            public void flush() throws IOException {
                timed(out::flush);
            }
        };
    }

    private interface Write {
        void run() throws IOException;
    }

    private void timed(Write write) throws IOException {
        timer = start();
        try {
            write.run();
        } finally {
            close();
        }
    }

    @Override
    public void close() {
        timer.cancel();
    }
}
