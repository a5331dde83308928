package dev.pando.cli.imports;

import dev.pando.cli.Json;
import dev.pando.cli.Main;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Arrays;
import java.util.Map;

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
}
