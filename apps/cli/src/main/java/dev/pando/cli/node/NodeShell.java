package dev.pando.cli.node;

import dev.pando.cluster.Cluster;
import dev.pando.core.ExitException;
import dev.pando.core.ExitReason;
import dev.pando.core.Node;
import dev.pando.core.NodeName;
import dev.pando.core.Pid;
import dev.pando.global.GlobalRegistry;
import dev.pando.horde.Child;
import dev.pando.horde.DistributedSupervisor;
import dev.pando.horde.Placement;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import jdk.jshell.tool.JavaShellToolBuilder;
import org.jspecify.annotations.Nullable;

/// A JShell in this JVM, with a node at hand.
///
/// Snippets run in this JVM, so they can use the node itself. JShell gives them only the class path, hence the
/// static field.
public final class NodeShell {

    private static final AtomicReference<@Nullable Hand> AT_HAND = new AtomicReference<>();

    private record Hand(Cluster cluster, Optional<GlobalRegistry> global, ClassLoader loader) {}

    private static final String START = """
        import dev.pando.core.*;
        import dev.pando.cluster.*;
        import dev.pando.horde.*;
        import dev.pando.cli.Say;
        import static dev.pando.cli.node.NodeShell.worker;
        import java.math.*;
        import java.time.Duration;
        import java.util.*;
        var cluster = dev.pando.cli.node.NodeShell.cluster();
        var node = cluster.node();
        """;

    private static final String GLOBAL = """
        import dev.pando.global.*;
        GlobalRegistry global = dev.pando.cli.node.NodeShell.global();
        """;

    /// The objects that the shell exposes.
    ///
    /// @throws IllegalStateException outside of a shell
    public static Cluster cluster() {
        return hand().cluster();
    }

    /// The registry of `--global`.
    ///
    /// @throws IllegalStateException when there is none
    public static GlobalRegistry global() {
        return hand().global()
                .orElseThrow(() -> new IllegalStateException("the node runs no registry; start one with --global"));
    }

    /// A running worker of a distributed supervisor. This node asks the others and does not run the supervisor, so
    /// that no worker is placed in a shell.
    ///
    /// @throws NoSuchElementException if no node reports that worker
    public static Pid worker(String supervisor, String id) {
        DistributedSupervisor remote = DistributedSupervisor.of(cluster(), supervisor, Placement.consistentHash());
        List<String> answers = new ArrayList<>();
        for (NodeName member : cluster().nodes()) {
            try {
                Optional<Pid> found = remote.childrenOn(member, Node.CALL).stream()
                        .filter(child -> child.id().equals(id))
                        .findFirst()
                        .flatMap(Child::pid);
                if (found.isPresent()) {
                    return found.get();
                }
                answers.add(member + " does not run it");
            } catch (ExitException e) {
                answers.add(
                        e.reason() instanceof ExitReason.NoProcess
                                ? member + " has no such supervisor"
                                : e.getMessage());
            }
        }
        throw new NoSuchElementException("found no worker '" + id + "' of the supervisor '" + supervisor + "': "
                + (answers.isEmpty()
                        ? "no node is connected; check --connect, --cluster and the cookie"
                        : String.join("; ", answers)));
    }

    static ClassLoader loader() {
        return hand().loader();
    }

    private static Hand hand() {
        Hand hand = AT_HAND.get();
        if (hand == null) {
            throw new IllegalStateException("this is no shell of a node; start one with: pando node --shell");
        }
        return hand;
    }

    /// Runs a shell on standard input and output, until `/exit` or the end of the input. A signal closes the node.
    ///
    /// @return the exit code of the shell
    static int run(Cluster cluster, Optional<GlobalRegistry> global, ApplicationClasses application) throws Exception {
        Path start = Files.createTempFile("pando", ".jsh");
        // What is entered keeps the thread of the shell, so that it cannot do it.
        Thread shutdown = new Thread(
                () -> {
                    delete(start);
                    cluster.node().close();
                },
                "pando-shell-shutdown");
        Runtime.getRuntime().addShutdownHook(shutdown);
        try {
            String imports = application
                    .packages()
                    .map(name -> "import " + name + ".*;\n")
                    .collect(Collectors.joining());
            Files.writeString(start, START + (global.isPresent() ? GLOBAL : "") + imports);
            AT_HAND.set(new Hand(cluster, global, application.loader()));
            return JavaShellToolBuilder.builder()
                    // What a user has set for jshell stays as it is, and nothing is kept of this one.
                    .persistence(new HashMap<>())
                    .start(
                            "--execution",
                            ShellEngine.NAME,
                            "--class-path",
                            System.getProperty("java.class.path")
                                    + application.entries().stream()
                                            .map(entry -> File.pathSeparator + entry)
                                            .collect(Collectors.joining()),
                            "--startup",
                            start.toString(),
                            "--feedback",
                            "concise");
        } finally {
            delete(start);
            cancel(shutdown);
        }
    }

    private static void cancel(Thread shutdown) {
        try {
            Runtime.getRuntime().removeShutdownHook(shutdown);
        } catch (IllegalStateException e) {
            // It is running: this is the end of the process.
        }
    }

    private static void delete(Path file) {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            // A file of the system's temporary folder, which it clears itself.
        }
    }

    private NodeShell() {}
}
