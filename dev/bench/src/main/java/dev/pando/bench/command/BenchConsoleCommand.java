package dev.pando.bench.command;

import com.fasterxml.jackson.databind.SerializationFeature;
import dev.pando.bench.console.ConsoleBench;
import dev.pando.bench.console.WatchedWork;
import dev.pando.cli.Json;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/// `pando bench console`.
@Command(
        name = "console",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Measures how much of its speed a node keeps while somebody reads its metrics and has the page of"
                + " the console open.")
final class BenchConsoleCommand implements Callable<Integer> {

    @Option(
            names = "--turns",
            paramLabel = "N",
            description = "How often each work is measured with and without the page. Default: ${DEFAULT-VALUE}.")
    private int turns = 5;

    @Option(
            names = "--seconds",
            paramLabel = "N",
            description = "How long each time, after a warm-up of half of it. Default: ${DEFAULT-VALUE}.")
    private int seconds = 3;

    @Option(names = "--json", description = "Prints an array with an object per row.")
    private boolean json;

    @Spec
    @SuppressWarnings("NullAway.Init") // picocli sets it
    private CommandSpec spec;

    @Override
    public Integer call() throws Exception {
        if (turns < 1 || seconds < 1) {
            throw new ParameterException(spec.commandLine(), "--turns and --seconds must be at least 1");
        }
        List<WatchedWork> report = ConsoleBench.run(turns, Duration.ofSeconds(seconds));
        PrintWriter out = spec.commandLine().getOut();
        if (json) {
            out.println(Json.mapper().enable(SerializationFeature.INDENT_OUTPUT).writeValueAsString(report));
        } else {
            out.printf(Locale.ROOT, "%-8s %14s %30s%n", "", "without, /s", "of that with the page open");
            report.forEach(row -> out.printf(
                    Locale.ROOT,
                    "%-8s %,14.0f %12.2f (%.2f to %.2f)%n",
                    row.work().id(),
                    row.perSecond(),
                    row.share(),
                    Collections.min(row.shares()),
                    Collections.max(row.shares())));
        }
        out.flush();
        return 0;
    }
}
