package dev.pando.proof.simulate;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.cluster.Cluster;
import dev.pando.cluster.ClusterConfig;
import dev.pando.core.ExitException;
import dev.pando.core.Node;
import dev.pando.core.NodeName;
import dev.pando.core.Protocols;
import dev.pando.horde.Child;
import dev.pando.horde.Placement;
import dev.pando.horde.SupervisorOptions;
import dev.pando.proof.simulate.OrdinaryWorker.Services;
import dev.pando.proof.simulate.OrdinaryWorker.Trait;
import dev.pando.testkit.FreePorts;
import dev.pando.tools.Command;
import dev.pando.tools.Poll;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/// Three JVMs with 10,000 generated workers are replaced one by one, while a drained fourth node calls the workers.
@Tag("thorough")
@Timeout(900)
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows has no SIGTERM")
final class OrdinaryWorkersIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final int CALLERS = 16;
    private static final Map<String, OrdinaryWorker> WORKERS = OrdinaryWorker.generate(new SplittableRandom(1), 10_000);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    private final List<Process> jvms = new ArrayList<>();
    private final Map<String, Integer> expected = new ConcurrentHashMap<>();
    private final Queue<String> failures = new ConcurrentLinkedQueue<>();
    private final AtomicInteger calls = new AtomicInteger();
    private volatile boolean loading = true;

    /// Takes the node's name, its port, and the port of the test's node.
    static final class Program {
        private Program() {}

        public static void main(String[] arguments) throws InterruptedException {
            Node node = Node.start(arguments[0], Protocols.of(OrdinaryWorker.class));
            Runtime.getRuntime().addShutdownHook(new Thread(node::close));
            join(node, Integer.parseInt(arguments[1]), Integer.parseInt(arguments[2]));
            Thread.currentThread().join();
        }

        static Services join(Node node, int port, int seed) {
            ClusterConfig config = ClusterConfig.of("game")
                    .cookie("at-least-16-characters")
                    .listen("127.0.0.1", port)
                    .hosts(List.of("127.0.0.1:" + seed));
            return Services.start(
                    Cluster.join(node, config), SupervisorOptions.of(Placement.consistentHash()), WORKERS);
        }
    }

    @AfterEach
    void stop() throws InterruptedException {
        for (Process jvm : jvms) {
            jvm.destroyForcibly().waitFor();
        }
    }

    @Test
    void rollingReplacementLosesNoStateAndFailsOnlyWaitingCalls() throws Exception {
        int port = FreePorts.take(1).getFirst();
        try (Node node = Node.start("client", Protocols.of(OrdinaryWorker.class))) {
            Services client = Program.join(node, port, port);
            client.workers().drain(TIMEOUT);
            for (int i = 0; i < 3; i++) {
                startJvm(client, port);
            }
            forEachWorker(worker -> apply(client, worker.id()));

            List<Duration> shutdowns = new ArrayList<>();
            try (var callers = Executors.newVirtualThreadPerTaskExecutor()) {
                IntStream.range(0, CALLERS).forEach(seed -> callers.execute(() -> load(client, seed)));
                try {
                    for (int i = 0; i < 3; i++) {
                        startJvm(client, port);
                        shutdowns.add(shutDown(client, i));
                    }
                } finally {
                    loading = false;
                }
            }

            forEachWorker(worker ->
                    assertThat(size(client, worker.id())).as(worker.toString()).isEqualTo(expected.get(worker.id())));
            System.out.println(calls + " calls; the shutdowns took " + shutdowns);
            assertThat(failures).isEmpty();
        }
    }

    /// Shuts a node down while a long poll waits at a third of its workers.
    private Duration shutDown(Services client, int index) throws InterruptedException {
        List<CompletableFuture<Integer>> polls = new ArrayList<>();
        for (Child child : client.workers().childrenOn(NodeName.of("node" + index), TIMEOUT)) {
            if (requireNonNull(WORKERS.get(child.id())).has(Trait.DEFERRED_REPLIES)) {
                expected.merge(child.id(), 1, Integer::sum);
                polls.add(client.router().callAsync(child.id(), new OrdinaryWorker.Await("poll-" + index), TIMEOUT));
            }
        }
        client.topic().publish(new OrdinaryWorker.Announce("topic-" + index));
        WORKERS.values().stream()
                .filter(worker -> worker.has(Trait.TOPIC))
                .forEach(worker -> expected.merge(worker.id(), 1, Integer::sum));
        forEachWorker(worker -> size(client, worker.id()));

        long begun = System.nanoTime();
        jvms.get(index).destroy();
        assertThat(jvms.get(index).waitFor(TIMEOUT)).isTrue();
        Duration took = Duration.ofNanos(System.nanoTime() - begun);
        assertThat(folder.resolve("node" + index + ".log")).content().doesNotContain("stops before", "ERROR");
        for (var poll : polls) {
            assertThat(poll)
                    .failsWithin(Duration.ofSeconds(20))
                    .withThrowableThat()
                    .withMessageContaining("deferred reply");
        }
        return took;
    }

    private void load(Services client, int seed) {
        var random = new SplittableRandom(seed);
        while (loading) {
            apply(client, "worker-" + random.nextInt(WORKERS.size()));
        }
    }

    private void apply(Services client, String id) {
        try {
            client.router().call(id, new OrdinaryWorker.Apply("call-" + calls.incrementAndGet()), TIMEOUT);
            expected.merge(id, 1, Integer::sum);
        } catch (ExitException e) {
            failures.add(id + ": " + e.getMessage());
        }
    }

    private static int size(Services client, String id) {
        return client.router().call(id, new OrdinaryWorker.Size(), TIMEOUT);
    }

    private void forEachWorker(Consumer<OrdinaryWorker> action) {
        try (var threads = Executors.newFixedThreadPool(200, Thread.ofVirtual().factory())) {
            WORKERS.values()
                    .forEach(worker -> threads.execute(() -> {
                        try {
                            action.accept(worker);
                        } catch (RuntimeException | AssertionError e) {
                            failures.add(e.toString());
                        }
                    }));
        }
    }

    private void startJvm(Services client, int seed) throws IOException {
        String name = "node" + jvms.size();
        jvms.add(Command.smallJvm(600)
                .mainClass(Program.class, name, FreePorts.take(1).getFirst(), seed)
                .start(folder.resolve(name + ".log")));
        Poll.until(
                name + " has joined",
                TIMEOUT,
                () -> client.workers().members(TIMEOUT).active().contains(NodeName.of(name)));
    }
}
