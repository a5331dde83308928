package dev.pando.bench.entities;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.locks.LockSupport;

/// A TCP proxy on loopback that adds a fixed time to each round trip to PostgreSQL. It does not limit the bandwidth.
final class DelayedLink implements AutoCloseable {

    private static final int POSTGRES_PORT = 5432;
    private static final int CHUNK_BYTES_MAX = 64 << 10;

    /// @param bytes empty at the end of the stream
    @SuppressWarnings("ArrayRecordComponent") // nobody compares them
    private record Chunk(byte[] bytes, long dueNanos) {}

    private interface Transfer {
        void run() throws IOException, InterruptedException;
    }

    private final ServerSocket listener = new ServerSocket(0, 0, InetAddress.ofLiteral("127.0.0.1"));
    private final URI database;
    private final Duration delay;

    DelayedLink(String jdbcUrl, Duration delay) throws IOException {
        this.database = URI.create(jdbcUrl.substring("jdbc:".length()));
        this.delay = delay;
        start(listener, () -> {
            while (!listener.isClosed()) {
                Socket client = listener.accept();
                start(client, () -> serve(client));
            }
        });
    }

    /// The JDBC URL of the database behind this link.
    String url() {
        return "jdbc:postgresql://127.0.0.1:" + listener.getLocalPort() + database.getRawPath() + "?"
                + database.getRawQuery();
    }

    /// Only the answers wait, because they are smaller.
    private void serve(Socket client) throws IOException, InterruptedException {
        try (var server = new Socket(database.getHost(), database.getPort() < 0 ? POSTGRES_PORT : database.getPort())) {
            client.setTcpNoDelay(true);
            server.setTcpNoDelay(true);
            BlockingQueue<Chunk> answers = new LinkedBlockingQueue<>();
            start(server, () -> client.getInputStream().transferTo(server.getOutputStream()));
            start(() -> answers.add(new Chunk(new byte[0], 0)), () -> receive(server.getInputStream(), answers));
            for (Chunk chunk = answers.take(); chunk.bytes().length > 0; chunk = answers.take()) {
                while (chunk.dueNanos() - System.nanoTime() > 0) {
                    LockSupport.parkNanos(chunk.dueNanos() - System.nanoTime());
                }
                client.getOutputStream().write(chunk.bytes());
            }
        }
    }

    private void receive(InputStream from, BlockingQueue<Chunk> into) throws IOException {
        byte[] buffer = new byte[CHUNK_BYTES_MAX];
        for (int size = from.read(buffer); size > 0; size = from.read(buffer)) {
            into.add(new Chunk(Arrays.copyOf(buffer, size), System.nanoTime() + delay.toNanos()));
        }
    }

    /// A platform thread, so that the contenders' virtual threads do not delay it.
    private static void start(Closeable afterwards, Transfer transfer) {
        Thread.ofPlatform().daemon().name("delayed link").start(() -> {
            try (afterwards) {
                transfer.run();
            } catch (IOException | InterruptedException _) {
                // One side has closed the connection, and the driver reports that if it matters.
            }
        });
    }

    /// Connections end with their clients.
    @Override
    public void close() throws IOException {
        listener.close();
    }
}
