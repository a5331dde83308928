package dev.pando.bench.command;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.SerializationFeature;
import dev.pando.bench.donations.DonationsBench;
import dev.pando.bench.donations.DonationsReport;
import dev.pando.cli.Json;
import java.io.PrintWriter;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/// `pando bench donations`.
@Command(
        name = "donations",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = {
            "Records generated donations through three nodes with 512 MiB of heap each, and then the same ones by plain"
                    + " JDBC. A fifth as many come first, to warm up.",
            "Exits with 1 when a donation is missing, a total is wrong by a cent, or a node's memory grows."
        })
final class BenchDonationsCommand implements Callable<Integer> {

    private static final int ROWS = 1_000_000;
    private static final int QUICK = 50_000;
    private static final double MIB = 1 << 20;

    @Option(
            names = "--rows",
            paramLabel = "N",
            description = "How many donations. Default: 1000000, or 50000 with --quick.")
    @Nullable
    Integer rows;

    @Option(names = "--json", description = "Prints an object.")
    boolean json;

    @Option(names = "--quick", description = "Fewer donations, for a first look.")
    boolean quick;

    @Spec
    @SuppressWarnings("NullAway.Init") // picocli sets it
    private CommandSpec spec;

    @Override
    public Integer call() throws Exception {
        int count = rows != null ? rows : quick ? QUICK : ROWS;
        if (count < 1) {
            throw new ParameterException(spec.commandLine(), "--rows must be at least 1");
        }
        PrintWriter err = spec.commandLine().getErr();
        DonationsReport report = DonationsBench.run(count, line -> {
            err.println(line);
            err.flush();
        });
        PrintWriter out = spec.commandLine().getOut();
        out.println(json ? json(report) : text(report));
        out.flush();
        return report.faults().isEmpty() ? 0 : 1;
    }

    private static String json(DonationsReport report) throws JsonProcessingException {
        return Json.mapper().enable(SerializationFeature.INDENT_OUTPUT).writeValueAsString(report);
    }

    private static String text(DonationsReport report) {
        StringBuilder text = new StringBuilder(String.format(
                Locale.ROOT,
                """
                through the cluster  %,.0f donations a second, %,.0f µs of processor time each; %,d in %.1f s
                by plain JDBC        %,.0f donations a second, %,.0f µs of processor time each
                ratio                %.2f
                ledger               %.1f MiB, by plain JDBC %.1f MiB, as a CSV file %.1f MiB
                totals               %s
                """,
                report.cluster().perSecond(),
                report.cluster().processorMicros(),
                report.rows(),
                report.cluster().seconds(),
                report.plain().perSecond(),
                report.plain().processorMicros(),
                report.ratio(),
                report.ledgerBytes() / MIB,
                report.plainBytes() / MIB,
                report.csvBytes() / MIB,
                report.totals()));
        report.heapMiB().forEach((node, used) -> text.append("heap of %s        %s MiB%n".formatted(node, used)));
        report.faults().forEach(fault -> text.append("WRONG: ").append(fault).append('\n'));
        return text.toString().stripTrailing();
    }
}
