package dev.pando.cli.serve;

import dev.pando.cluster.Cluster;
import dev.pando.core.Node;
import dev.pando.donations.DonationProtocols;
import dev.pando.donations.service.Notices;
import dev.pando.observer.console.Console;
import dev.pando.observer.http.Metrics;
import io.helidon.webserver.WebServer;
import java.util.Optional;

/// Does the work that a JVM does once for a service, while the main thread parses the options and opens the ledger:
/// it generates the codecs of messages, and initializes Micrometer and Helidon. It opens no port and no file.
final class Preloading {

    private Preloading() {}

    static Thread start() {
        return Thread.ofPlatform().daemon().name("preloading").start(Preloading::run);
    }

    private static void run() {
        try (Node node = Node.start("preloading", DonationProtocols.all())) {
            var _ = Notices.local(node, Optional.empty());
            var _ = Console.of(Cluster.of(node, () -> {
                throw new IllegalStateException(node + " is in no cluster");
            }));
        }
        Metrics.create().registry().close();
        var _ = WebServer.builder().protocolsDiscoverServices(false).buildPrototype();
    }
}
