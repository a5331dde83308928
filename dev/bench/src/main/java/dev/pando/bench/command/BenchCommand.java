package dev.pando.bench.command;

import dev.pando.bench.check.SpeedCheck;
import dev.pando.cli.Subcommand;
import java.io.PrintWriter;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/// `pando bench`.
@Command(
        name = "bench",
        mixinStandardHelpOptions = true,
        description = "Measures Pando on this machine.",
        subcommands = {
            BenchLocalCommand.class,
            BenchClusterCommand.class,
            BenchRegistryCommand.class,
            BenchFailoverCommand.class,
            BenchGlobalCommand.class,
            BenchDonationsCommand.class,
            BenchDurableCommand.class,
            BenchServiceCommand.class,
            BenchConsoleCommand.class,
            BenchMicroCommand.class,
            BenchCodecCommand.class
        })
public final class BenchCommand implements Subcommand, Callable<Integer> {

    @Option(
            names = "--check",
            description =
                    "Compares how long Pando takes for a few things, beside plain code, with what is stated. Exits"
                            + " with 1 and names the row when Pando is slower than that. Takes about a minute.")
    boolean check;

    @Spec
    @SuppressWarnings("NullAway.Init") // picocli sets it
    private CommandSpec spec;

    @Override
    public Integer call() throws Exception {
        if (!check) {
            throw new ParameterException(spec.commandLine(), "say what to measure, for instance: pando bench local");
        }
        PrintWriter out = spec.commandLine().getOut();
        PrintWriter err = spec.commandLine().getErr();
        try {
            return report(
                    SpeedCheck.run(line -> {
                        err.println(line);
                        err.flush();
                    }),
                    out);
        } catch (IllegalStateException e) {
            // What was measured has said more.
            err.println("pando: " + e.getMessage());
            return 1;
        }
    }

    /// Prints what the check has found, and returns the exit code.
    static int report(List<SpeedCheck.Outcome> outcomes, PrintWriter out) {
        outcomes.forEach(outcome -> out.println((outcome.isMet() ? "ok      " : "SLOWER  ") + outcome));
        out.flush();
        return outcomes.stream().allMatch(SpeedCheck.Outcome::isMet) ? 0 : 1;
    }
}
