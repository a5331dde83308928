package dev.pando.cli.demo;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import dev.pando.cli.Subcommand;
import dev.pando.cli.UsageException;
import dev.pando.donations.LedgerException;
import dev.pando.donations.SampleDonations;
import java.io.PrintWriter;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// `pando demo`.
@Command(
        name = "demo",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = {
            "Processes donations on several nodes of this machine, kills one of them half-way, and shows that nothing"
                    + " was lost and nothing recorded twice.",
            "Exits with 0 when that is so, with 1 when it is not, with 2 when something given cannot be used, with 3"
                    + " when no node is left to process the rest."
        })
public final class DemoCommand implements Subcommand, Callable<Integer> {

    private static final int NODES = 3;
    private static final int NODES_MAX = 9;
    private static final int UNAVAILABLE = 3;

    @Option(
            names = "--profile",
            paramLabel = "PROFILE",
            description = {
                "How the nodes are put together: ${COMPLETION-CANDIDATES}. Default: horde.",
                "single: one node. manual: nodes connected by hand, and names that a majority grants. global: the same,"
                        + " and nodes find each other. horde: replicated names and supervision."
            })
    DemoProfile profile = DemoProfile.HORDE;

    @Option(names = "--nodes", paramLabel = "N", description = "How many nodes, up to 9. Default: 3.")
    @Nullable
    Integer nodes;

    @Mixin
    ImportOptions imports = new ImportOptions();

    @Option(
            names = "--ledger",
            paramLabel = "FOLDER",
            description = "Keeps the ledger in this folder, for the next run. Default: in memory.")
    @Nullable
    Path ledger;

    @Option(names = "--force", description = "Adds the demo's donations also to a ledger that has other ones.")
    boolean force;

    @Option(
            names = "--resume",
            description = "Goes on with the ledger of a run after which no node was left, and kills none.")
    boolean resume;

    @Option(
            names = "--keep",
            description = "Keeps the nodes running until Ctrl-C, and prints the address of a page that shows them.")
    boolean keep;

    @Option(names = "--json", description = "Prints the report as JSON.")
    boolean json;

    @Option(names = "--verbose", description = "Logs what the nodes do, to standard error.")
    boolean verbose;

    @Option(names = "--victim", hidden = true, description = "Which node to kill: coordinator or other.")
    Demo.Victim victim = Demo.Victim.OTHER;

    /// Proves that the demonstration can fail.
    @Option(names = "--no-take-over", hidden = true)
    boolean noTakeOver;

    @Option(
            names = {"--timeout", "--patience"},
            hidden = true,
            description = "Seconds to wait for missing donations and workers.")
    int timeout = 30;

    @Option(
            names = "--count",
            paramLabel = "N",
            description = "How many donations the sample has. Default: " + SampleDonations.COUNT + ".")
    int count = SampleDonations.COUNT;

    @Spec
    @SuppressWarnings("NullAway.Init") // picocli sets it
    private CommandSpec spec;

    @Override
    public Integer call() throws Exception {
        int size = size();
        requireLedger();
        PrintWriter out = spec.commandLine().getOut();
        PrintWriter err = spec.commandLine().getErr();
        try (Donations donations = imports.inputs.isEmpty()
                        ? Donations.sample(count)
                        : Donations.ofFiles(imports, spec, err::println);
                Demo demo = new Demo(
                        profile,
                        size,
                        !noTakeOver,
                        keep,
                        victim,
                        Duration.ofSeconds(timeout),
                        verbose ? "INFO" : "WARN",
                        err::println)) {
            try {
                demo.start(ledger, open -> {
                    if (!force) {
                        LedgerGuard.requireOnlyDemoDonations(open, imports.sourceName());
                    }
                });
            } catch (LedgerException | IllegalArgumentException e) {
                throw ledger == null ? e : new UsageException("--ledger: " + e.getMessage(), e);
            }
            DemoReport report = demo.run(
                    donations,
                    imports.sourceName(),
                    resume ? OptionalLong.empty() : OptionalLong.of(donations.expected() / 2));
            if (json) {
                ObjectMapper mapper = new ObjectMapper()
                        .registerModule(new Jdk8Module())
                        .enable(SerializationFeature.INDENT_OUTPUT)
                        .enable(com.fasterxml.jackson.core.JsonGenerator.Feature.WRITE_BIGDECIMAL_AS_PLAIN);
                out.println(mapper.writeValueAsString(report));
            } else {
                DemoText.print(report, out);
            }
            out.flush();
            Optional<URI> page = demo.page();
            if (page.isPresent()) {
                err.println("the nodes go on until Ctrl-C; see them at " + page.get());
                new CountDownLatch(1).await();
            }
            if (!report.isSound()) {
                return 1;
            }
            if (!report.available()) {
                err.println("unavailable until restart; "
                        + (ledger == null
                                ? "with --ledger FOLDER, a run with --resume could go on"
                                : "run again with --resume --ledger " + ledger));
                return UNAVAILABLE;
            }
            return 0;
        }
    }

    private int size() {
        int max = profile == DemoProfile.SINGLE ? 1 : NODES_MAX;
        int size = nodes == null ? Math.min(NODES, max) : nodes;
        if (size < profile.nodesMin() || size > max) {
            throw new UsageException("--nodes: " + size + " is not between " + profile.nodesMin() + " and " + max
                    + ", as profile " + profile + " needs it");
        }
        return size;
    }

    private void requireLedger() {
        if (resume && (ledger == null || !Files.isDirectory(ledger))) {
            throw new UsageException("--resume: "
                    + (ledger == null ? "give the --ledger FOLDER to go on with" : "there is no ledger " + ledger));
        }
        if (noTakeOver && profile != DemoProfile.HORDE) {
            throw new UsageException("--no-take-over: profile " + profile + " has no take-over");
        }
    }
}
