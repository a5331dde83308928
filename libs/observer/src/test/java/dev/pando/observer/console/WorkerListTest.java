package dev.pando.observer.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.pando.cluster.Cluster;
import dev.pando.cluster.Singleton;
import dev.pando.core.Node;
import dev.pando.core.Pid;
import dev.pando.core.Protocols;
import dev.pando.core.Resources;
import dev.pando.core.Self;
import dev.pando.core.Strategy;
import dev.pando.core.Supervisor;
import dev.pando.horde.DistributedSupervisor;
import dev.pando.horde.Placement;
import dev.pando.horde.SupervisorOptions;
import dev.pando.horde.internal.SupervisorAccess;
import dev.pando.observer.console.WorkerRow.Symptom;
import dev.pando.observer.http.HealthChecks;
import dev.pando.testkit.Regions;
import dev.pando.testkit.Setup;
import dev.pando.testkit.SimulatedNodes;
import dev.pando.testkit.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The list of workers in virtual time. `n1` asks; `n2` is in another region.
@Tag("slow")
final class WorkerListTest {

    private static final Duration SETTLE_TIME = Duration.ofSeconds(12);
    private static final WorkerQuery TOP = new WorkerQuery(WorkerQuery.Sort.SYMPTOM, "", 4);

    /// Health checks cannot run in virtual time, so the consoles get those of a node that has none.
    @AutoClose
    private static final Node UNCHECKED = Node.start("unchecked");

    private record App(
            DistributedSupervisor carts,
            DistributedSupervisor regional,
            DistributedSupervisor shards,
            Singleton clock,
            Pid console) {}

    @AutoClose
    private final SimulatedNodes<App> nodes = SimulatedNodes.start(
            Simulation.of(1),
            3,
            Setup.of(Protocols.of(Basket.class), Resources::of, Regions.of("eu", "us"), WorkerListTest::boot));

    private final Node node = nodes.member("n1").node();
    private final App app = nodes.member("n1").app();
    private final WorkerRoutes routes = new WorkerRoutes(nodes.member("n1").cluster());

    private static App boot(Node node, Cluster cluster) {
        SupervisorOptions options = SupervisorOptions.of(Placement.consistentHash());
        var carts = DistributedSupervisor.of(cluster, "carts", options.intensity(0, SETTLE_TIME));
        var regional = DistributedSupervisor.of(cluster, "regional", options.scope("region"));
        var shards = DistributedSupervisor.of(cluster, "shards", options);
        SupervisorAccess.markAsShards(shards);
        Singleton clock = Singleton.mayRunTwice(cluster, Basket.spec("clock"));
        node.start(Supervisor.of(Strategy.ONE_FOR_ONE, carts, regional, shards, clock));
        Console console = Console.of(cluster)
                .supervisor(carts)
                .supervisor(regional)
                .supervisor(shards)
                .health(HealthChecks.of(UNCHECKED));
        return new App(carts, regional, shards, clock, node.start(Supervisor.of(Strategy.ONE_FOR_ONE, console)));
    }

    @BeforeEach
    void settle() {
        nodes.runFor(SETTLE_TIME);
    }

    private void send(String id, Basket.Message message) {
        nodes.run(node, () -> node.cast(app.carts().startOrGet(Basket.spec(id)).pid(), message));
    }

    private WorkerList list(WorkerQuery query) {
        return nodes.call(node, () -> routes.list(query));
    }

    @Test
    void manyWorkersWithOneSymptomHideNeitherOtherSymptomsNorAnExactId() {
        IntStream.range(0, 100).forEach(number -> send("a-hot-" + number, Basket.HANG));
        nodes.runFor(SETTLE_TIME);
        send("slow", Basket.SLOW);
        send("hot", Basket.HOT);
        send("paused", Basket.CRASH);
        nodes.runFor(Duration.ofMillis(300));

        WorkerList list = list(TOP);

        assertThat(list.workers()).extracting(WorkerRow::id).containsExactly("a-hot-0", "paused", "slow", "hot");
        assertThat(list.symptoms())
                .isEqualTo(Map.of(Symptom.HUNG, 100, Symptom.CRASHING, 1, Symptom.SLOW, 1, Symptom.HOT, 1));
        assertThat(list.workers().get(1).type())
                .as("the process of a paused worker")
                .isEmpty();
        assertThat(list.workers().getLast().rate()).isBetween(800L, 1_001L);
        assertThat(list(new WorkerQuery(WorkerQuery.Sort.SYMPTOM, "hot", 1)).workers())
                .extracting(WorkerRow::id)
                .containsExactly("hot");
    }

    @Test
    void aHungSingletonOutranksAnOldCrash() {
        send("ada", Basket.CRASH);
        nodes.run(node, () -> node.cast(app.clock().dest(), Basket.HANG));
        nodes.runFor(Duration.ofSeconds(65));

        assertThat(list(TOP).workers())
                .extracting(WorkerRow::id, WorkerRow::symptom, WorkerRow::crashes)
                .containsExactly(tuple("clock", Optional.of(Symptom.HUNG), 0), tuple("ada", Optional.empty(), 1));
        assertThat(list(new WorkerQuery(WorkerQuery.Sort.CRASHES, "", 1)).workers())
                .extracting(WorkerRow::id)
                .containsExactly("ada");
    }

    @Test
    void shardsAndTheScopedWorkersOfAnotherRegionAreNotListed() {
        var abroad = nodes.member("n2");
        nodes.run(abroad.node(), () -> abroad.app().regional().startOrGet(Basket.spec("us")));
        nodes.run(node, () -> app.regional().startOrGet(Basket.spec("eu")));
        nodes.run(node, () -> app.shards().startOrGet(Basket.spec("7")));

        WorkerList list = list(TOP);

        assertThat(list.workers()).extracting(WorkerRow::id).containsExactlyInAnyOrder("clock", "eu");
        assertThat(list.missing()).singleElement().asString().contains("n2", "'regional'", "their region");
        var question = new Question.Worker(Optional.of("regional"), "us");
        assertThat(nodes.call(
                        node, () -> node.call(Reporter.NAME.on(abroad.node().name()), question)))
                .isEmpty();
    }

    @Test
    void aNodeWithoutAConsoleOrAnAnswerIsNamed() {
        var second = nodes.member("n2");
        nodes.run(second.node(), () -> second.node().stop(second.app().console(), SETTLE_TIME));
        nodes.pause("n3", SETTLE_TIME);

        assertThat(list(TOP).missing())
                .map(WorkerList.Gap::toString)
                .satisfiesExactly(
                        gap -> assertThat(gap).contains("n2", "no console"),
                        gap -> assertThat(gap).contains("n3", "no answer"));
    }

    @Test
    void concurrentViewersShareOneSample() {
        List<WorkerList> lists = new ArrayList<>();
        nodes.run(node, () -> IntStream.range(0, 20).forEach(_ -> Self.spawn(() -> lists.add(routes.list(TOP)))));

        nodes.runFor(Duration.ofSeconds(2));

        assertThat(lists).hasSize(20).allMatch(list -> list.total() == 1);
    }
}
