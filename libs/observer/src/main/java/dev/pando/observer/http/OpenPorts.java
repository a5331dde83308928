package dev.pando.observer.http;

import dev.pando.cluster.discovery.Endpoint;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.Set;

/// Finds the endpoints that have a listener, by connecting to all of them at once and sending nothing.
final class OpenPorts {

    /// How long nothing happens until no more answers are expected.
    private static final int QUIET_MILLIS = 300;

    /// The endpoints that accept a connection and keep it open. A proxy may accept one for a dead backend, but
    /// closes it soon.
    static List<Endpoint> among(List<Endpoint> places) throws IOException {
        try (Selector selector = Selector.open()) {
            try {
                for (Endpoint place : places) {
                    connect(selector, place);
                }
                while (selector.select(QUIET_MILLIS) > 0) {
                    Set<SelectionKey> selected = selector.selectedKeys();
                    selected.forEach(OpenPorts::look);
                    selected.clear();
                }
                return selector.keys().stream()
                        .filter(key -> ((SocketChannel) key.channel()).isConnected())
                        .map(key -> (Endpoint) key.attachment())
                        .sorted()
                        .toList();
            } finally {
                for (SelectionKey key : selector.keys()) {
                    key.channel().close();
                }
            }
        }
    }

    private static void connect(Selector selector, Endpoint place) throws IOException {
        InetSocketAddress address = new InetSocketAddress(place.host(), place.port());
        SocketChannel channel = SocketChannel.open();
        channel.configureBlocking(false);
        channel.register(selector, SelectionKey.OP_CONNECT, place);
        try {
            if (channel.connect(address)) {
                channel.register(selector, SelectionKey.OP_READ, place);
            }
        } catch (IOException | RuntimeException e) {
            // Also when the host is unknown: nobody listens there.
            channel.close();
        }
    }

    private static void look(SelectionKey key) {
        SocketChannel channel = (SocketChannel) key.channel();
        try {
            if (channel.isConnectionPending()) {
                channel.finishConnect();
                key.interestOps(SelectionKey.OP_READ);
            } else if (channel.read(ByteBuffer.allocate(1)) < 0) {
                channel.close();
            } else {
                key.interestOps(0);
            }
        } catch (IOException refused) {
            close(channel);
        }
    }

    private static void close(SocketChannel channel) {
        try {
            channel.close();
        } catch (IOException e) {
            // It is gone either way.
        }
    }

    private OpenPorts() {}
}
