package dev.pando.entities.testkit.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pando.core.NodeName;
import dev.pando.core.Self;
import dev.pando.entities.testkit.runtime.Journal.Read;
import dev.pando.entities.testkit.runtime.Journal.Send;
import dev.pando.testkit.SimulationFailure;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
final class ShardsTest extends RuntimeFixture {

    private static final List<Journal> MANY = journals(60);

    private List<Long> tokens() {
        return IntStream.range(0, 16).mapToObj(cluster.tables()::token).toList();
    }

    private List<String> holders() {
        return cluster.tables().backlog(Instant.EPOCH, 0, Set.of()).shards().keySet().stream()
                .map(node -> NodeName.of(node).name())
                .toList();
    }

    @Test
    @Tag("quick")
    void shardsAreSpreadOverTheNodesAndOneThatJoins() {
        start();
        MANY.forEach(journal -> append(journal, "a"));
        assertThat(holders()).containsExactly("n1", "n2", "n3");

        cluster.nodes().addNode();
        cluster.runFor(Duration.ofSeconds(30));

        assertThat(MANY).allSatisfy(journal -> assertThat(read(journal)).containsExactly("a"));
        assertThat(holders()).containsExactly("n1", "n2", "n3", "n4");
    }

    @Test
    void everyEntityAnswersWithinTwoSecondsOfTheDetectionOfACrash() {
        start();
        MANY.forEach(journal -> append(journal, "a"));
        cluster.nodes().crash("n1");
        await(cluster.nodes()::isWhole);

        assertThat(timeOf(() -> MANY.forEach(this::read))).isLessThan(SECOND.multipliedBy(2));
    }

    @Test
    void aNodeWithoutTheDatabaseGivesUpItsShards() {
        start();
        append(ADA, "a");
        String owner = owner(ADA);

        cluster.database().disconnect(owner, HOUR);

        for (String node : cluster.nodes().names()) {
            cluster.runOn(node, pando -> pando.call(ADA, Journal.append(node)));
        }
        assertThat(read(ADA)).containsExactly("a", "n1", "n2", "n3");
        assertThat(holders()).doesNotContain(owner);
    }

    @Test
    void aNodeTakesShardsAgainWhenItsDatabaseIsBack() {
        start();
        MANY.forEach(this::read);
        cluster.database().disconnect("n1", Duration.ofSeconds(20));
        MANY.forEach(this::read);

        cluster.runFor(MINUTE);
        MANY.forEach(this::read);

        assertThat(holders()).contains("n1");
    }

    @Test
    void aPartitionDoesNotBounceShards() {
        start();
        MANY.forEach(this::read);
        String owner = owner(ADA);
        List<Long> before = tokens();

        cluster.nodes().partition(List.of(owner));
        for (String text : numbers(3)) {
            var across = spawn(otherThan(owner), pando -> pando.call(ADA, new Read()));
            cluster.runOn(owner, pando -> pando.call(ADA, Journal.append(text)));
            assertThat(await(across)).isNotNull();
        }

        assertThat(tokens()).isEqualTo(before);
        cluster.nodes().heal();
        await(cluster.nodes()::isWhole);
        for (String node : cluster.nodes().names()) {
            cluster.runOn(node, pando -> assertThat(pando.call(ADA, new Read())).isEqualTo(numbers(3)));
        }
    }

    @Test
    void theOutboxCrossesAPartitionThroughTheDatabase() {
        start();
        String receiver = owner(BOB);
        Journal sender = MANY.stream()
                .filter(journal -> !owner(journal).equals(receiver))
                .findFirst()
                .orElseThrow();
        String node = owner(sender);
        cluster.nodes().partition(List.of(receiver));

        cluster.runOn(node, pando -> pando.call(sender, Journal.append("sends", new Send(BOB, "b"))));
        drain();

        assertThat(world.runs("b")).isEqualTo(1);
    }

    @Test
    void aPausedOwnerNeitherAnswersAStaleReadNorOverwritesItsSuccessor() {
        start();
        append(ADA, "a");
        String owner = owner(ADA);
        cluster.nodes().partition(List.of(owner));
        cluster.nodes().pause(owner, Duration.ofSeconds(20));
        cluster.runOn(otherThan(owner), pando -> pando.call(ADA, Journal.append("b")));

        var read = spawn(owner, pando -> pando.call(ADA, new Read(), MINUTE));
        var write = spawn(owner, pando -> pando.call(ADA, Journal.append("c"), MINUTE));
        cluster.runFor(Duration.ofSeconds(20));
        cluster.nodes().heal();

        assertThat(await(read)).startsWith("a", "b");
        assertThat(await(write)).isEqualTo(3);
    }

    @Test
    void clockSkewOfHoursLosesAndRepeatsNothing() {
        start();
        cluster.nodes().simulation().ahead("n1", HOUR.multipliedBy(5));
        cluster.nodes().simulation().ahead("n3", HOUR.multipliedBy(-5));

        for (String text : numbers(6)) {
            String owner = owner(ADA);
            int stored = world.runs("sends");
            var call = spawn(otherThan(owner), pando -> pando.call(ADA, Journal.append("sends", new Send(BOB, text))));
            await(() ->
                    world.runs("sends") > stored && !cluster.tables().items().isEmpty());
            cluster.nodes().pause(owner, Duration.ofSeconds(10));
            assertThat(await(call)).isEqualTo(Integer.parseInt(text) + 1);
            cluster.runFor(Duration.ofSeconds(15));
            drain();
        }

        assertThat(read(BOB)).isEqualTo(numbers(6));
    }

    @Test
    void aNodeWithAnotherNumberOfShardsRefusesToStart() {
        AtomicInteger shards = new AtomicInteger(8);
        start(builder -> builder.shards(shards.get()));
        append(ADA, "a");
        shards.set(9);

        assertThatThrownBy(cluster.nodes()::addNode)
                .isInstanceOf(SimulationFailure.class)
                .cause()
                .hasMessageContainingAll("shards", "8", "9");
    }

    @Test
    void aRollingRestartFailsNoCallAndRunsNoHandlerTwice() {
        start();
        AtomicBoolean going = new AtomicBoolean(true);
        var clients = journals(12).stream()
                .map(journal -> spawn("n1", pando -> {
                    Duration slowest = Duration.ZERO;
                    for (int length = 1; going.get(); length++) {
                        long begun = cluster.nodes().simulation().nanos();
                        assertThat(pando.call(journal, Journal.append(journal.id())))
                                .isEqualTo(length);
                        Duration took =
                                Duration.ofNanos(cluster.nodes().simulation().nanos() - begun);
                        slowest = took.compareTo(slowest) > 0 ? took : slowest;
                        Self.sleep(Duration.ofMillis(100));
                    }
                    return slowest;
                }))
                .toList();

        for (String node : List.of("n2", "n3")) {
            cluster.runFor(SECOND);
            cluster.nodes().shutDown(node);
            cluster.nodes().restart(node);
            await(cluster.nodes()::isWhole);
        }
        cluster.runFor(SECOND.multipliedBy(3));
        going.set(false);

        assertThat(clients.stream().map(this::await))
                .as("no call waits for a lease")
                .allMatch(slowest -> slowest.compareTo(SECOND) < 0);
        assertThat(journals(12)).allSatisfy(journal -> assertThat(read(journal)).hasSize(world.runs(journal.id())));
    }

    @Test
    void aGracefulShutdownLetsARunningHandlerCommit() {
        start();
        world.slow.put("slow", SECOND.multipliedBy(2));
        String owner = owner(ADA);
        var call = spawn(otherThan(owner), pando -> pando.call(ADA, Journal.append("slow")));
        await(() -> world.runs("slow") == 1);

        cluster.nodes().shutDown(owner);

        assertThat(await(call)).isEqualTo(1);
        assertThat(world.runs("slow")).isEqualTo(1);
    }

    @Test
    void aGracefulShutdownDeliversTheOneWayRequestsOfItsNode() {
        start();

        cluster.runOn("n1", pando -> MANY.forEach(journal -> pando.send(journal, Journal.append("a"))));
        cluster.nodes().shutDown("n1");

        assertThat(MANY).allSatisfy(journal -> assertThat(read(journal)).containsExactly("a"));
    }
}
