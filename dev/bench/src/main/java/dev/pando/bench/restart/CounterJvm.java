package dev.pando.bench.restart;

import dev.pando.bench.child.MeasuredJvm;
import dev.pando.bench.child.MeasuredProcess;
import dev.pando.bench.child.NodePorts;
import dev.pando.bench.child.Role;
import dev.pando.bench.measure.Callers;
import dev.pando.bench.measure.CounterNode;
import dev.pando.bench.pekko.PekkoCounters;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/// One node in a JVM of its own. It takes each request on a new connection, as a web server behind a proxy does.
///
/// @param seed the index of a running node, or its own for the first one
/// @param members the size of the cluster with this node
/// @param url empty for workers
/// @param drainSeconds of Pando's workers; empty for the default
record CounterJvm(
        boolean isPekko,
        Optional<String> url,
        Optional<Long> drainSeconds,
        int index,
        NodePorts ports,
        int seed,
        int members,
        int requestPort)
        implements Role {
    // Any other request is the id of a counter.
    private static final int CLOSE = -1;
    private static final int CREATED = -2;
    private static final int INCREMENT_ALL = -3;

    private static final int BACKLOG = 1000;
    private static final Callers CALLERS = new Callers(128);

    /// One call to each counter.
    ///
    /// @param fresh the counters that had no count yet
    record Sweep(double seconds, int fresh, int failed) {}

    @Override
    public void run() throws IOException, InterruptedException {
        CounterNode node = isPekko
                ? new PekkoCounters(index, ports, seed, members, url)
                : url.<CounterNode>map(PandoEntities::new)
                        .orElseGet(
                                () -> new PandoWorkers(index, ports, members, drainSeconds.map(Duration::ofSeconds)));
        // As a readiness probe would.
        var _ = node.increment("probe");
        try (var listener = new ServerSocket(requestPort, BACKLOG, InetAddress.ofLiteral(NodePorts.HOST))) {
            System.out.println(MeasuredJvm.READY);
            while (true) {
                Socket client = listener.accept();
                Thread.startVirtualThread(() -> serve(node, client));
            }
        }
    }

    private static void serve(CounterNode node, Socket client) {
        try (client) {
            var in = new DataInputStream(client.getInputStream());
            var out = new DataOutputStream(client.getOutputStream());
            int request = in.readInt();
            switch (request) {
                case CLOSE -> {
                    node.close();
                    out.writeLong(0);
                }
                case CREATED -> out.writeLong(node.created());
                case INCREMENT_ALL -> sweep(node, in.readInt(), out);
                default -> out.writeLong(node.increment(Integer.toString(request)));
            }
        } catch (IOException | InterruptedException | RuntimeException e) {
            System.err.println("a request has failed: " + e);
        }
    }

    private static void sweep(CounterNode node, int counters, DataOutputStream out)
            throws IOException, InterruptedException {
        var fresh = new AtomicInteger();
        var failed = new AtomicInteger();
        out.writeDouble(CALLERS.secondsFor(counters, id -> {
            try {
                if (node.increment(Integer.toString(id)) == 1) {
                    fresh.incrementAndGet();
                }
            } catch (RuntimeException e) {
                if (failed.getAndIncrement() == 0) {
                    System.err.println("a call has failed: " + e);
                }
            }
        }));
        out.writeInt(fresh.get());
        out.writeInt(failed.get());
    }

    /// Calls [CounterNode#increment] in that JVM.
    ///
    /// @throws IOException if the call has failed
    long increment(int id) throws IOException {
        return request(id);
    }

    /// Increments the counters from 0 to `counters - 1`, with callers inside that JVM.
    Sweep incrementAll(int counters) throws IOException {
        try (Socket socket = connect()) {
            var out = new DataOutputStream(socket.getOutputStream());
            out.writeInt(INCREMENT_ALL);
            out.writeInt(counters);
            var in = new DataInputStream(socket.getInputStream());
            return new Sweep(in.readDouble(), in.readInt(), in.readInt());
        }
    }

    /// See [CounterNode#created].
    long created() throws IOException {
        return request(CREATED);
    }

    /// Returns once the node has left its cluster.
    void closeNode() throws IOException {
        var _ = request(CLOSE);
    }

    private long request(int id) throws IOException {
        try (Socket socket = connect()) {
            new DataOutputStream(socket.getOutputStream()).writeInt(id);
            return new DataInputStream(socket.getInputStream()).readLong();
        }
    }

    private Socket connect() throws IOException {
        var socket = new Socket(InetAddress.ofLiteral(NodePorts.HOST), requestPort);
        socket.setSoTimeout((int) MeasuredProcess.LIMIT.toMillis());
        return socket;
    }
}
