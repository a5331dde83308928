package dev.pando.cli.demo;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// The network between the centres and the ledger, which can be partitioned without root.
///
/// It is a SOCKS 5 proxy (RFC 1928), and the JDK sends each `java.net.Socket` of a centre through it. So the
/// centres run the unchanged service. During a partition the proxy is a black hole: connections stay open and pass
/// no byte, and new ones hang. A centre learns of that only from its own timeouts. Held bytes arrive after the
/// heal, as TCP would retransmit them.
///
/// The cluster's crash detector uses a `SocketChannel`, and bypasses the proxy. It reacts only to a closed
/// connection, so it would not notice a black hole either.
final class Backbone implements AutoCloseable {

    private static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");
    private static final int BACKLOG = 256;
    private static final int BUFFER_BYTES = 16 * 1024;

    private static final byte VERSION = 5;
    private static final byte NO_AUTHENTICATION = 0;
    private static final byte CONNECT = 1;
    private static final byte IPV4 = 1;
    private static final byte SUCCEEDED = 0;
    private static final byte NOT_ALLOWED = 2;
    private static final byte REFUSED = 5;

    private final Set<Integer> ports;
    private final ServerSocket server;
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
    private boolean partitioned;

    private Backbone(Set<Integer> ports) throws IOException {
        this.ports = Set.copyOf(ports);
        this.server = new ServerSocket(0, BACKLOG, LOOPBACK);
    }

    /// Starts a proxy that connects to these ports of 127.0.0.1, and nowhere else.
    static Backbone to(Set<Integer> ports) throws IOException {
        Backbone backbone = new Backbone(ports);
        Thread.ofVirtual().name("pando-demo-backbone").start(backbone::accept);
        return backbone;
    }

    int port() {
        return server.getLocalPort();
    }

    /// The flags that make a JVM use this network. By default the JDK exempts loopback addresses.
    List<String> jvmFlags() {
        return List.of(
                "-DsocksProxyHost=" + LOOPBACK.getHostAddress(), "-DsocksProxyPort=" + port(), "-DsocksNonProxyHosts=");
    }

    synchronized void partition() {
        partitioned = true;
    }

    synchronized void heal() {
        partitioned = false;
        notifyAll();
    }

    synchronized boolean isPartitioned() {
        return partitioned;
    }

    private synchronized void awaitHeal() throws InterruptedException {
        while (partitioned) {
            wait();
        }
    }

    private void accept() {
        try {
            while (true) {
                Socket client = server.accept();
                sockets.add(client);
                Thread.ofVirtual().start(() -> serve(client));
            }
        } catch (IOException _) {
            // The proxy is closed.
        }
    }

    private void serve(Socket client) {
        try (client;
                Socket target = new Socket()) {
            InetSocketAddress address = readRequest(client);
            awaitHeal();
            byte status = connect(target, address);
            client.getOutputStream().write(new byte[] {VERSION, status, 0, IPV4, 0, 0, 0, 0, 0, 0});
            if (status == SUCCEEDED) {
                Thread.ofVirtual().start(() -> relay(target, client));
                relay(client, target);
            }
        } catch (IOException | InterruptedException _) {
            // The client sees the end of its connection.
        } finally {
            sockets.remove(client);
        }
    }

    private static InetSocketAddress readRequest(Socket client) throws IOException {
        DataInputStream in = new DataInputStream(client.getInputStream());
        expect(in, VERSION);
        in.skipNBytes(in.readUnsignedByte());
        client.getOutputStream().write(new byte[] {VERSION, NO_AUTHENTICATION});
        expect(in, VERSION, CONNECT, 0, IPV4);
        return new InetSocketAddress(InetAddress.getByAddress(in.readNBytes(4)), in.readUnsignedShort());
    }

    private static void expect(InputStream in, int... bytes) throws IOException {
        for (int expected : bytes) {
            if (in.read() != expected) {
                throw new IOException("not a SOCKS 5 request for a connection to an IPv4 address");
            }
        }
    }

    private byte connect(Socket target, InetSocketAddress address) {
        if (!address.getAddress().equals(LOOPBACK) || !ports.contains(address.getPort())) {
            return NOT_ALLOWED;
        }
        try {
            target.connect(address);
            return SUCCEEDED;
        } catch (IOException _) {
            return REFUSED;
        }
    }

    /// Copies one direction, and closes both at its end. That end is held like any byte.
    private void relay(Socket from, Socket to) {
        byte[] buffer = new byte[BUFFER_BYTES];
        try (from;
                to) {
            to.setTcpNoDelay(true);
            while (true) {
                int length = read(from, buffer);
                awaitHeal();
                if (length < 0) {
                    return;
                }
                to.getOutputStream().write(buffer, 0, length);
            }
        } catch (IOException | InterruptedException _) {
            // Both sides see the end of their connections.
        }
    }

    /// Returns -1 also after a reset.
    private static int read(Socket from, byte[] buffer) {
        try {
            return from.getInputStream().read(buffer);
        } catch (IOException _) {
            return -1;
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
        for (Socket socket : sockets) {
            socket.close();
        }
        heal();
    }
}
