package dev.pando.cli.imports;

import dev.pando.cli.Json;
import dev.pando.cli.Main;
import dev.pando.cli.ledger.OpenLedger;
import dev.pando.donations.Ledger;
import dev.pando.donations.LedgerServer;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;

/// What a command answered, run in this JVM.
record Outcome(int exit, String out, String err) {

    static Outcome of(Object... arguments) {
        var out = new StringWriter();
        var err = new StringWriter();
        int exit = Main.commandLine()
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(err))
                .execute(Arrays.stream(arguments).map(Object::toString).toArray(String[]::new));
        return new Outcome(exit, out.toString(), err.toString());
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
