package dev.pando.postgres;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/// A TCP proxy on loopback that delays, drops or counts the traffic to a server of PostgreSQL or H2.
public final class DatabaseProxy implements AutoCloseable {

    private static final int POSTGRES_PORT = 5432;
    private static final int CHUNK_BYTES_MAX = 64 << 10;

    /// @param bytes empty at the end of the stream
    @SuppressWarnings("ArrayRecordComponent") // nobody compares them
    private record Chunk(byte[] bytes, long dueNanos) {}

    private interface Transfer {
        void run() throws IOException, InterruptedException;
    }

    private final ServerSocket listener = new ServerSocket(0, 0, InetAddress.ofLiteral("127.0.0.1"));
    private final Set<Socket> clients = ConcurrentHashMap.newKeySet();
    private final AtomicInteger roundTrips = new AtomicInteger();
    private final AtomicBoolean losesAnswer = new AtomicBoolean();
    private final URI database;
    private final String url;
    private volatile Duration delay;
    private volatile boolean disconnected;
    private volatile boolean silent;

    public DatabaseProxy(String jdbcUrl) throws IOException {
        this(jdbcUrl, Duration.ZERO);
    }

    public DatabaseProxy(String jdbcUrl, Duration roundTrip) throws IOException {
        delay = roundTrip;
        int start = jdbcUrl.indexOf("//");
        int end = jdbcUrl.indexOf('/', start + 2);
        database = URI.create(jdbcUrl.substring(start, end));
        url = jdbcUrl.substring(0, start) + "//127.0.0.1:" + port() + jdbcUrl.substring(end);
        start(listener, () -> {
            while (!listener.isClosed()) {
                Socket client = listener.accept();
                start(client, () -> serve(client));
            }
        });
    }

    /// The JDBC URL that reaches the database through this proxy.
    public String url() {
        return url;
    }

    public int port() {
        return listener.getLocalPort();
    }

    /// Adds a fixed time to each round trip from now on. It does not limit the bandwidth.
    public void delay(Duration roundTrip) {
        delay = roundTrip;
    }

    /// Closes all connections, and new ones at once, until [#heal]. The proxy keeps its port.
    public void disconnect() {
        disconnected = true;
        for (Socket client : clients) {
            try {
                client.close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /// Drops all data until [#heal], as a black hole does.
    public void silence() {
        silent = true;
    }

    public void heal() {
        if (silent) {
            // The open connections have lost data.
            disconnect();
        }
        silent = false;
        disconnected = false;
    }

    /// Closes the connection on which the next answer arrives.
    public void loseNextAnswer() {
        losesAnswer.set(true);
    }

    /// How often a client has sent something after an answer.
    public int roundTrips() {
        return roundTrips.get();
    }

    @Override
    public void close() throws IOException {
        listener.close();
        disconnect();
    }

    private void serve(Socket client) throws IOException, InterruptedException {
        clients.add(client);
        try (var server = new Socket(database.getHost(), database.getPort() < 0 ? POSTGRES_PORT : database.getPort())) {
            if (!disconnected) {
                new Relay(client, server).run();
            }
        } finally {
            clients.remove(client);
        }
    }

    /// A platform thread, so that the clients' virtual threads do not delay it.
    private static void start(Closeable afterwards, Transfer transfer) {
        Thread.ofPlatform().daemon().name("database proxy").start(() -> {
            try (afterwards) {
                transfer.run();
            } catch (IOException | InterruptedException _) {
                // One side has closed the connection, and the driver reports that if it matters.
            }
        });
    }

    /// One connection. Only the answers wait, because they are smaller.
    private final class Relay {

        private final Socket client;
        private final Socket server;
        private final BlockingQueue<Chunk> answers = new LinkedBlockingQueue<>();
        private final AtomicBoolean isAnswered = new AtomicBoolean();

        Relay(Socket client, Socket server) {
            this.client = client;
            this.server = server;
        }

        void run() throws IOException, InterruptedException {
            client.setTcpNoDelay(true);
            server.setTcpNoDelay(true);
            start(server, this::forwardRequests);
            start(() -> answers.add(new Chunk(new byte[0], 0)), this::receiveAnswers);
            for (Chunk chunk = answers.take(); chunk.bytes().length > 0; chunk = answers.take()) {
                while (chunk.dueNanos() - System.nanoTime() > 0) {
                    LockSupport.parkNanos(chunk.dueNanos() - System.nanoTime());
                }
                isAnswered.set(true);
                if (!silent) {
                    client.getOutputStream().write(chunk.bytes());
                }
            }
        }

        private void forwardRequests() throws IOException {
            byte[] buffer = new byte[CHUNK_BYTES_MAX];
            for (int size; (size = client.getInputStream().read(buffer)) > 0; ) {
                if (isAnswered.getAndSet(false)) {
                    roundTrips.incrementAndGet();
                }
                if (!silent) {
                    server.getOutputStream().write(buffer, 0, size);
                }
            }
        }

        private void receiveAnswers() throws IOException {
            byte[] buffer = new byte[CHUNK_BYTES_MAX];
            for (int size; (size = server.getInputStream().read(buffer)) > 0; ) {
                if (losesAnswer.compareAndSet(true, false)) {
                    return;
                }
                answers.add(new Chunk(Arrays.copyOf(buffer, size), System.nanoTime() + delay.toNanos()));
            }
        }
    }
}
