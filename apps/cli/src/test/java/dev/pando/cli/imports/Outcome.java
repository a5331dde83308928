package dev.pando.cli.imports;

import dev.pando.cli.Invocation;
import dev.pando.cli.Json;
import dev.pando.cli.ledger.OpenLedger;
import dev.pando.donations.Ledger;
import dev.pando.donations.LedgerServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;

/// What a command answered, run in this JVM.
record Outcome(int exit, String out, String err) {

    static Outcome of(Object... arguments) {
        Invocation result =
                Invocation.pando(Arrays.stream(arguments).map(Object::toString).toArray(String[]::new));
        return new Outcome(result.exit(), result.out(), result.err());
    }

    Map<?, ?> json() throws IOException {
        return Json.mapper().readValue(out, Map.class);
    }

    /// The ledger that a command has left in a folder, or a new one.
    static OpenLedger ledger(Path folder) {
        LedgerServer server = LedgerServer.at(folder);
        return new OpenLedger(Ledger.open(server.config()), Optional.of(server), folder.toString());
    }
}
