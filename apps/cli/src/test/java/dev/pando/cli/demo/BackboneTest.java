package dev.pando.cli.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class BackboneTest {

    private static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");
    private static final int SILENCE_MILLIS = 100;

    private final ServerSocket server;
    private final Backbone backbone;

    BackboneTest() throws IOException {
        server = new ServerSocket(0, 0, LOOPBACK);
        backbone = Backbone.to(Set.of(server.getLocalPort()));
    }

    @AfterEach
    void close() throws IOException {
        backbone.close();
        server.close();
    }

    private Socket connect(ServerSocket target, int timeoutMillis) throws IOException {
        Socket socket = new Socket(new Proxy(Proxy.Type.SOCKS, new InetSocketAddress(LOOPBACK, backbone.port())));
        socket.connect(target.getLocalSocketAddress(), timeoutMillis);
        return socket;
    }

    private static void assertSilent(Socket socket) throws IOException {
        socket.setSoTimeout(SILENCE_MILLIS);
        assertThatThrownBy(socket.getInputStream()::read).isInstanceOf(SocketTimeoutException.class);
        socket.setSoTimeout(0);
    }

    @Test
    void aPartitionHoldsBytesInBothDirectionsUntilTheHeal() throws IOException {
        try (Socket client = connect(server, 0);
                Socket accepted = server.accept()) {
            backbone.partition();
            client.getOutputStream().write(1);
            accepted.getOutputStream().write(2);
            assertSilent(accepted);
            assertSilent(client);

            backbone.heal();
            assertThat(accepted.getInputStream().read()).isEqualTo(1);
            assertThat(client.getInputStream().read()).isEqualTo(2);
        }
    }

    @Test
    void aPartitionHidesTheEndOfAConnection() throws IOException {
        try (Socket client = connect(server, 0)) {
            backbone.partition();
            server.accept().close();
            assertSilent(client);

            backbone.heal();
            assertThat(client.getInputStream().read()).isEqualTo(-1);
        }
    }

    @Test
    void aNewConnectionTimesOutDuringAPartition() {
        backbone.partition();

        assertThatThrownBy(() -> connect(server, SILENCE_MILLIS)).isInstanceOf(SocketTimeoutException.class);
    }

    @Test
    void itConnectsOnlyToThePortsOfTheDemo() throws IOException {
        try (ServerSocket other = new ServerSocket(0, 0, LOOPBACK)) {
            assertThatThrownBy(() -> connect(other, 0)).hasMessageContaining("not allowed");
        }
    }
}
