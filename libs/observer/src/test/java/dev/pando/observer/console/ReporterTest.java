package dev.pando.observer.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.pando.cluster.Cluster;
import dev.pando.core.Cast;
import dev.pando.core.ChildSpec;
import dev.pando.core.Crash;
import dev.pando.core.ExitReason;
import dev.pando.core.GenServer;
import dev.pando.core.Name;
import dev.pando.core.Node;
import dev.pando.core.Protocols;
import dev.pando.core.Resources;
import dev.pando.core.Step;
import dev.pando.core.Strategy;
import dev.pando.core.Supervisor;
import dev.pando.testkit.Regions;
import dev.pando.testkit.Setup;
import dev.pando.testkit.SimulatedNodes;
import dev.pando.testkit.Simulation;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ReporterTest {

    private static final Name WORKER = new Name("worker");
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    record Fragile() implements GenServer<Fragile.Fail, String> {

        record Fail(boolean byException) implements Cast {}

        @Override
        public String init() {
            return "";
        }

        @Override
        public Step<String> handle(Fail fail, String state) {
            if (fail.byException()) {
                throw new IllegalStateException("ada");
            }
            return Step.stop(new ExitReason.NoProcess("ada"), state);
        }
    }

    @Test
    void aConsoleInAnotherRegionGetsCrashesWithoutIds() {
        Setup<Console> setup = Setup.of(Protocols.of(), Resources::of, Regions.of("eu", "us"), ReporterTest::boot);
        try (SimulatedNodes<Console> nodes = SimulatedNodes.start(Simulation.of(1), 3, setup)) {
            for (boolean byException : List.of(true, false)) {
                nodes.member("n1").node().cast(WORKER, new Fragile.Fail(byException));
                nodes.runFor(TIMEOUT);
            }

            assertThat(crashesSeenBy(nodes, "n3"))
                    .extracting(Crash::label, Crash::reason)
                    .containsExactly(
                            tuple("Fragile 'ada'", "IllegalStateException"),
                            tuple("Fragile 'ada'", "there is no process ada"));
            assertThat(crashesSeenBy(nodes, "n2"))
                    .extracting(Crash::label, Crash::reason)
                    .containsExactly(
                            tuple("Fragile", "IllegalStateException"),
                            tuple("Fragile", "see the console of n1@localhost"));
        }
    }

    private static Console boot(Node node, Cluster cluster) {
        Console console = Console.of(cluster);
        node.start(Supervisor.of(
                Strategy.ONE_FOR_ONE,
                console.childSpec(),
                ChildSpec.of("ada", new Fragile()).name(WORKER)));
        return console;
    }

    private static List<Crash> crashesSeenBy(SimulatedNodes<Console> nodes, String asker) {
        Node node = nodes.member(asker).node();
        Node asked = nodes.member("n1").node();
        return nodes.call(node, () -> node.call(Reporter.NAME.on(asked.name()), new Question.Health(0), TIMEOUT))
                .report()
                .crashes();
    }
}
