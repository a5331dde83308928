package dev.pando.cli.ledger;

import dev.pando.donations.Ledger;
import dev.pando.donations.LedgerServer;
import java.util.Optional;

/// A ledger, and its database if that runs in this JVM.
///
/// @param place for people to read
public record OpenLedger(Ledger ledger, Optional<LedgerServer> server, String place) implements AutoCloseable {

    @Override
    public void close() {
        ledger.close();
        server.ifPresent(LedgerServer::close);
    }
}
