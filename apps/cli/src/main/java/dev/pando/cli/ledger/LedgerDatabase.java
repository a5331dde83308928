package dev.pando.cli.ledger;

import dev.pando.donations.LedgerConfig;
import dev.pando.donations.LedgerServer;
import java.util.Optional;

/// The database of a ledger. That of a URL may lack tables, or have those of an earlier release.
///
/// @param server empty for a URL
/// @param place for people to read
public record LedgerDatabase(LedgerConfig config, Optional<LedgerServer> server, String place)
        implements AutoCloseable {

    @Override
    public void close() {
        server.ifPresent(LedgerServer::close);
    }
}
