package dev.pando.donations;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/// A TCP connection to a local port that a test can break and restore.
public final class Wire implements AutoCloseable {

    private final int target;
    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final List<Socket> sockets = new CopyOnWriteArrayList<>();
    private final AtomicInteger roundTrips = new AtomicInteger();
    private volatile boolean losesAnswer;
    private volatile boolean cut;
    private volatile boolean silent;
    private volatile Duration roundTrip = Duration.ZERO;

    public Wire(int target) throws IOException {
        this.target = target;
        Thread.startVirtualThread(this::accept);
    }

    public int port() {
        return listener.getLocalPort();
    }

    /// Ends all connections, and new ones at once, until [#mend]. It goes on listening, lest someone takes the port.
    public void cut() {
        cut = true;
        sockets.forEach(Wire::end);
        sockets.clear();
    }

    /// Drops all data from now on, as a black hole does.
    public void silence() {
        silent = true;
    }

    /// Delays each request from now on.
    public void delay(Duration roundTrip) {
        this.roundTrip = roundTrip;
    }

    /// Ends the connection on which the next answer arrives.
    void loseNextAnswer() {
        losesAnswer = true;
    }

    /// How often a client has sent something after an answer.
    int roundTrips() {
        return roundTrips.get();
    }

    public void mend() {
        if (silent) {
            // The open connections have lost data.
            cut();
        }
        silent = false;
        cut = false;
    }

    private void accept() {
        while (!listener.isClosed()) {
            try {
                Socket client = listener.accept();
                Socket server = new Socket(InetAddress.getLoopbackAddress(), target);
                client.setTcpNoDelay(true);
                server.setTcpNoDelay(true);
                sockets.addAll(List.of(client, server));
                if (cut) {
                    cut();
                }
                var isAnswered = new AtomicBoolean();
                Thread.startVirtualThread(() -> copy(client, server, true, isAnswered));
                Thread.startVirtualThread(() -> copy(server, client, false, isAnswered));
            } catch (IOException _) {
                // Closed.
            }
        }
    }

    private void copy(Socket from, Socket to, boolean isRequest, AtomicBoolean isAnswered) {
        try (from;
                to) {
            byte[] buffer = new byte[8192];
            for (int length; (length = from.getInputStream().read(buffer)) >= 0; ) {
                if (isAnswered.getAndSet(!isRequest) && isRequest) {
                    roundTrips.incrementAndGet();
                }
                if (!isRequest && losesAnswer) {
                    losesAnswer = false;
                    return;
                }
                if (isRequest && roundTrip.isPositive()) {
                    Thread.sleep(roundTrip);
                }
                if (!silent) {
                    to.getOutputStream().write(buffer, 0, length);
                }
            }
        } catch (IOException | InterruptedException _) {
            // Cut.
        }
    }

    private static void end(Socket socket) {
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
        cut();
    }
}
