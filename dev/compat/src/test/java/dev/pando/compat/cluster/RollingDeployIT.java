package dev.pando.compat.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.compat.Waits;
import dev.pando.postgres.PostgresServer;
import dev.pando.postgres.SharedPostgres;
import dev.pando.testkit.FreePorts;
import dev.pando.tools.Javac;
import dev.pando.tools.LoggedProgram;
import dev.pando.tools.Tools;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Three JVMs under load go to a build with a new request, a renamed field and an added one, and back. The builds are
/// resources, because their classes have the same names.
@Tag("thorough")
final class RollingDeployIT {

    private static final int NODES = 3;
    private static final String FIRST = "Account1";
    private static final String SECOND = "Account2";
    private static final String CLASS_PATH = System.getProperty("java.class.path");

    private final List<LoggedProgram> started = new ArrayList<>();
    private final Deque<LoggedProgram> running = new ArrayDeque<>();
    private String url = "";

    @TempDir
    private Path folder;

    @AfterEach
    void killNodes() {
        started.forEach(LoggedProgram::close);
    }

    @Test
    void noCallFailsInARollingDeployAndARollbackLosesNothing() throws Exception {
        Tools.need(PostgresServer.programs().isPresent(), PostgresServer.MISSING);
        url = SharedPostgres.newDatabase() + "?user=" + PostgresServer.USER;
        compile(FIRST);
        compile(SECOND);
        for (int i = 0; i < NODES; i++) {
            start(FIRST);
        }

        rollTo(SECOND);
        assertThat(printed(started, DepositNode.FAILED)).isEmpty();

        rollTo(FIRST);
        stopAllAndAudit();

        // Only the second build can show that the first has kept the points.
        start(SECOND);
        long points = stopAllAndAudit().stream()
                .filter(receipt -> receipt.startsWith(SECOND))
                .count();
        assertThat(total(DepositNode.POINTS)).asLong().isEqualTo(points);
    }

    /// Returns the stored receipts.
    private List<String> stopAllAndAudit() throws Exception {
        while (!running.isEmpty()) {
            stopOldest();
        }
        List<String> receipts = List.of(total(DepositNode.RECEIPTS).split(" ", -1));
        assertThat(receipts).doesNotHaveDuplicates().containsAll(printed(started, DepositNode.CONFIRMED));
        assertThat(total(DepositNode.CENTS)).asLong().isEqualTo(receipts.size());
        return receipts;
    }

    private void compile(String build) throws IOException {
        String source = Files.readString(Path.of("src", "test", "resources", "deploy", build + ".java.txt"));
        Javac.on(CLASS_PATH).compile(folder.resolve(build), List.of(Javac.source("Account", source)));
    }

    private void rollTo(String build) throws Exception {
        for (int i = 0; i < NODES; i++) {
            stopOldest();
            start(build);
        }
    }

    private void start(String build) throws IOException, ClassNotFoundException {
        String name = build + "-" + started.size();
        Path classes = folder.resolve(build);
        LoggedProgram node;
        try (var loader = new URLClassLoader(new URL[] {classes.toUri().toURL()})) {
            node = LoggedProgram.start(
                    folder,
                    name,
                    List.of(),
                    classes + File.pathSeparator + CLASS_PATH,
                    loader.loadClass("shop.Account"),
                    List.of(url, FreePorts.take(1).getFirst().toString(), name));
        }
        started.add(node);
        running.add(node);
        Waits.until(
                name + " has deposited to all accounts",
                () -> !node.process().isAlive()
                        || printed(List.of(node), DepositNode.CONFIRMED).size() >= DepositNode.ACCOUNTS);
        assertThat(node.process().isAlive())
                .as("%s runs: %s", name, node.lines())
                .isTrue();
    }

    private void stopOldest() throws IOException, InterruptedException {
        LoggedProgram node = running.removeFirst();
        node.process().getOutputStream().close();
        assertThat(node.process().waitFor(Waits.LIMIT)).as("the node has ended").isTrue();
        assertThat(node.process().exitValue())
                .as("the exit code after %s", node.lines())
                .isZero();
    }

    /// As printed by the node that has stopped last.
    private String total(String prefix) throws IOException {
        return printed(List.of(started.getLast()), prefix).getFirst();
    }

    private static List<String> printed(List<LoggedProgram> nodes, String prefix) throws IOException {
        List<String> found = new ArrayList<>();
        for (LoggedProgram node : nodes) {
            node.lines().stream()
                    .filter(line -> line.startsWith(prefix))
                    .forEach(line -> found.add(line.substring(prefix.length())));
        }
        return found;
    }
}
