package dev.pando.cluster.discovery;

import dev.pando.testkit.FreePorts;
import dev.pando.tools.Command;
import dev.pando.tools.Poll;
import dev.pando.tools.Tools;
import java.io.IOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// A real DNS server on a port of 127.0.0.1, which knows what it is told and asks nobody else.
/// Names below [#DOMAIN] that it is not told do not exist; for all others it answers REFUSED.
/// Records live for an hour.
final class Dnsmasq {

    static final String DOMAIN = "pando.test";

    private final Path program;
    private final Path folder;
    private final InetSocketAddress address;
    private Optional<Process> process = Optional.empty();

    private Dnsmasq(Path program, Path folder, InetSocketAddress address) {
        this.program = program;
        this.folder = folder;
        this.address = address;
    }

    /// @param folder for its files
    /// @param lines of its configuration
    static Dnsmasq start(Path folder, String... lines) throws IOException, InterruptedException {
        Dnsmasq server = new Dnsmasq(Tools.program("dnsmasq"), folder, freePort());
        server.restart(lines);
        return server;
    }

    /// Free for UDP and TCP, and below the range from which sockets are given theirs.
    private static InetSocketAddress freePort() throws IOException {
        while (true) {
            InetSocketAddress drawn = new InetSocketAddress(
                    InetAddress.ofLiteral("127.0.0.1"), FreePorts.take(1).getFirst());
            try (ServerSocket tcp = new ServerSocket(drawn.getPort(), 1, drawn.getAddress());
                    DatagramSocket udp = new DatagramSocket(drawn)) {
                if (tcp.isBound() && udp.isBound()) {
                    return drawn;
                }
            } catch (BindException taken) {
                // The next one may be free.
            }
        }
    }

    InetSocketAddress address() {
        return address;
    }

    /// Begins anew, at the same address, and knows these lines only.
    void restart(String... lines) throws IOException, InterruptedException {
        end();
        List<String> config = new ArrayList<>(List.of(
                "port=" + address.getPort(),
                "listen-address=127.0.0.1",
                "bind-interfaces",
                "no-resolv",
                "no-hosts",
                "local=/" + DOMAIN + "/",
                "local-ttl=3600"));
        config.addAll(List.of(lines));
        Path file = Files.write(folder.resolve("dnsmasq.conf"), config);
        Path log = folder.resolve("dnsmasq.log");
        process = Optional.of(Command.of(program.toString(), "--no-daemon", "--conf-file=" + file)
                .start(log));
        Poll.untilListening(process.get(), address.getPort(), log);
    }

    /// Ends its process, and returns when it has ended.
    void end() throws InterruptedException {
        if (process.isPresent()) {
            process.get().destroyForcibly().waitFor();
            process = Optional.empty();
        }
    }
}
