package dev.pando.bench.command;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.SerializationFeature;
import dev.pando.bench.service.ServiceBench;
import dev.pando.bench.service.ServiceReport;
import dev.pando.cli.Json;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/// `pando bench service`.
@Command(
        name = "service",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = {
            "Has wrk send donations to three nodes of `pando serve`, as fast as they are answered.",
            "Exits with 1 when the ledger differs from what was confirmed, or a donation was refused."
        })
final class BenchServiceCommand implements Callable<Integer> {

    @Mixin
    private final LedgerPlace ledger = new LedgerPlace();

    @Option(
            names = "--seconds",
            paramLabel = "N",
            description = "For how long to measure, after a warm-up of the same length. Default: ${DEFAULT-VALUE}.")
    private int seconds = 60;

    @Option(
            names = "--connections",
            paramLabel = "N",
            description = "How many donations are under way at once. Default: ${DEFAULT-VALUE}.")
    private int connections = 96;

    @Option(names = "--json", description = "Prints an object.")
    private boolean json;

    @Spec
    @SuppressWarnings("NullAway.Init") // picocli sets it
    private CommandSpec spec;

    @Override
    public Integer call() throws Exception {
        if (seconds < 1 || connections < 3) {
            throw new ParameterException(spec.commandLine(), "--seconds must be at least 1, and --connections 3");
        }
        PrintWriter err = spec.commandLine().getErr();
        Duration time = Duration.ofSeconds(seconds);
        ServiceReport report =
                ledger.use(place -> ServiceBench.run(place, new ServiceBench.Load(connections, time, time), line -> {
                    err.println(line);
                    err.flush();
                }));
        PrintWriter out = spec.commandLine().getOut();
        out.println(json ? json(report) : text(report));
        out.flush();
        return report.faults().isEmpty() ? 0 : 1;
    }

    private static String json(ServiceReport report) throws JsonProcessingException {
        return Json.mapper().enable(SerializationFeature.INDENT_OUTPUT).writeValueAsString(report);
    }

    private static String text(ServiceReport report) {
        StringBuilder text = new StringBuilder(String.format(
                Locale.ROOT,
                """
                ledger           %s
                donations        %,.0f a second, %,.0f µs of the nodes' processor time each
                answered within  %.1f ms (median), %.1f ms (99 of 100)
                """,
                report.database(),
                report.perSecond(),
                report.processorMicros(),
                report.answers().medianMillis(),
                report.answers().p99Millis()));
        report.faults().forEach(fault -> text.append("WRONG: ").append(fault).append('\n'));
        return text.toString().stripTrailing();
    }
}
