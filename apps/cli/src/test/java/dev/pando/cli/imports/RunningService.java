package dev.pando.cli.imports;

import dev.pando.core.Node;
import dev.pando.core.Resources;
import dev.pando.core.Strategy;
import dev.pando.core.Supervisor;
import dev.pando.donations.DonationProtocols;
import dev.pando.donations.DonationRouter;
import dev.pando.donations.Ledger;
import dev.pando.donations.LedgerServer;
import dev.pando.donations.Workers;
import dev.pando.donations.service.DonationService;
import dev.pando.donations.service.Notices;
import dev.pando.donations.service.Role;
import dev.pando.donations.service.ServiceConfig;
import dev.pando.donations.service.ServiceLimits;
import dev.pando.observer.http.Probes;
import dev.pando.observer.http.Tokens;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.TreeMap;

/// The service of `pando serve` in this JVM, on 127.0.0.1 and with an empty ledger in memory.
final class RunningService implements AutoCloseable {

    final Ledger ledger;
    private final LedgerServer server = LedgerServer.inMemory();
    private final Node node;
    private final DonationService service;

    RunningService(Tokens<Role> tokens) {
        ledger = Ledger.open(server.config());
        node = Node.start("donations", DonationProtocols.all(), Resources.of(ledger));
        var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        Notices notices = Notices.local(node, Optional.empty());
        service = DonationService.of(
                node,
                new ServiceConfig(address, tokens, ServiceLimits.standard()),
                notices,
                Probes.start(node, new TreeMap<>()));
        Workers workers = Workers.local(node);
        node.start(Supervisor.of(
                Strategy.ONE_FOR_ONE,
                service.childSpec(),
                workers.childSpec(),
                new DonationRouter(workers).childSpec(),
                notices.childSpec()));
    }

    String url() {
        return "http://127.0.0.1:" + service.port();
    }

    @Override
    public void close() {
        node.close();
        ledger.close();
        server.close();
    }
}
