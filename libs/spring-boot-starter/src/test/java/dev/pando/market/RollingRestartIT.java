package dev.pando.market;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.cluster.Cookie;
import dev.pando.market.MarketNode.Form;
import dev.pando.testkit.FreePorts;
import dev.pando.tools.Command;
import dev.pando.tools.LoggedProgram;
import dev.pando.tools.Poll;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Replaces each of three JVMs after a SIGTERM, while all of them feed the workers.
@Tag("thorough")
final class RollingRestartIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    private final List<Integer> ports = FreePorts.take(3);
    private final List<Jvm> jvms = new ArrayList<>();

    /// The rounds of a feed that each trader must have counted.
    private record Expected(String feed, long min, long max) {}

    private record Jvm(String name, LoggedProgram program) {

        long rounds() throws IOException {
            return printed("sent ").size();
        }

        List<Long> ask(String question) throws IOException {
            int before = printed("answer ").size();
            program.process().outputWriter(UTF_8).append(question).append('\n').flush();
            awaitPrinted("answer ", before + 1);
            return Stream.of(printed("answer ").getLast().split(" "))
                    .skip(1)
                    .map(Long::valueOf)
                    .toList();
        }

        void awaitServing(long members) throws IOException {
            awaitPrinted("sent ", 1);
            Poll.untilEqual("the members in " + program.log(), List.of(members, members), () -> ask("members"));
            Poll.until(
                    "each trader has an order of " + name,
                    TIMEOUT,
                    () -> !ask(name).contains(0L));
        }

        Expected terminate(Form form) throws IOException, InterruptedException {
            long beforeSignal = rounds();
            // Process.destroy would also close the standard input.
            program.process().toHandle().destroy();
            assertThat(program.process().waitFor(TIMEOUT))
                    .as("%s has ended", program.log())
                    .isTrue();
            // Nothing stops the feed of a bare node, so its JVM may end within a round.
            return form == Form.NODE_START
                    ? new Expected(name, beforeSignal, rounds() + 1)
                    : new Expected(name, rounds(), rounds());
        }

        private void awaitPrinted(String prefix, int lines) {
            Poll.until(prefix + "in " + program.log(), TIMEOUT, () -> {
                assertThat(program.process().isAlive())
                        .as("%s runs", program.log())
                        .isTrue();
                return printed(prefix).size() >= lines;
            });
        }

        private List<String> printed(String prefix) throws IOException {
            return program.lines().stream()
                    .filter(line -> line.startsWith(prefix))
                    .toList();
        }
    }

    @AfterEach
    void kill() {
        jvms.forEach(jvm -> jvm.program().close());
    }

    @ParameterizedTest
    @EnumSource
    @Timeout(600)
    void aRollingRestartLosesNoStateAndNoCast(Form form) throws Exception {
        Files.writeString(folder.resolve("cookie"), Cookie.random().secret());
        start(form).awaitServing(1);
        for (Jvm jvm : List.of(start(form), start(form))) {
            jvm.awaitServing(3);
        }

        List<Expected> feeds = new ArrayList<>();
        for (Jvm old : List.copyOf(jvms)) {
            feeds.add(old.terminate(form));
            start(form).awaitServing(3);
        }
        // The totals of a feed are exact only once it has ended.
        for (Jvm replacement : jvms.subList(3, 5)) {
            feeds.add(replacement.terminate(form));
        }

        for (Expected expected : feeds) {
            Poll.eventually(() -> assertThat(
                            jvms.getLast().ask(expected.feed()).stream().gather(Gatherers.windowFixed(3)))
                    .as("orders, reservations and confirmations for %s; see %s", expected, folder)
                    .hasSize(2 * Market.TRADERS.size())
                    .allSatisfy(counts -> {
                        assertThat(counts.getFirst()).isBetween(expected.min(), expected.max());
                        assertThat(counts).containsOnly(counts.getFirst());
                    }));
        }
        for (Jvm jvm : jvms) {
            assertThat(jvm.program().complaints())
                    .as("%s", jvm.program().log())
                    .noneMatch(text -> text.contains(" ERROR "));
        }
    }

    private Jvm start(Form form) throws IOException {
        String name = "market-" + jvms.size();
        String port = ports.get(jvms.size() % ports.size()).toString();
        String hosts = ports.stream().map(each -> "127.0.0.1:" + each).collect(joining(","));
        List<String> arguments = List.of(form.name(), name, folder.toString(), port, hosts);
        jvms.add(new Jvm(
                name, LoggedProgram.start(folder, name, List.of(), Command.CLASS_PATH, MarketNode.class, arguments)));
        return jvms.getLast();
    }
}
