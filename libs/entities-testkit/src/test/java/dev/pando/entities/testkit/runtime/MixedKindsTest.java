package dev.pando.entities.testkit.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pando.Ask;
import dev.pando.Entity;
import dev.pando.Pando;
import dev.pando.core.NodeName;
import dev.pando.core.Self;
import dev.pando.core.Step;
import dev.pando.entities.testkit.SimulatedEntities;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A node never harms a cluster by joining it.
@Tag("slow")
final class MixedKindsTest extends RuntimeFixture {

    private static final Duration REBALANCING = Duration.ofSeconds(15);
    private static final List<Journal> JOURNALS = journals(60);
    private static final List<Room> ROOMS =
            numbers(60).stream().map(id -> new Room(id, false)).toList();

    /// The entities with which each node starts next.
    private final Map<String, Class<?>[]> builds = new HashMap<>();

    private void startFirst(Class<?>... types) {
        builds.put("n1", types);
        cluster = SimulatedEntities.start(
                1,
                1,
                _ -> Pando.builder(builds.getOrDefault(Self.node().name().name(), types))
                        .shards(16)
                        .resource(world));
    }

    private void join(String node, Class<?>... types) {
        builds.put(node, types);
        assertThat(cluster.nodes().addNode().name()).isEqualTo(node);
        cluster.runFor(REBALANCING);
    }

    private void appendToAll(String node) {
        cluster.runOn(node, pando -> JOURNALS.forEach(journal -> pando.call(journal, Journal.append("a"))));
    }

    private List<Integer> enterAll(String node) {
        return cluster.callOn(
                node,
                pando -> ROOMS.stream()
                        .map(room -> pando.call(room, new Room.Enter()))
                        .toList());
    }

    private List<String> holders() {
        return cluster.tables().backlog(Instant.EPOCH, 0, Set.of()).shards().keySet().stream()
                .map(node -> NodeName.of(node).name())
                .toList();
    }

    private Optional<String> kindProblem(String node) {
        return cluster.callOn(node, pando -> pando.runtime().inspector().kindProblem());
    }

    @Test
    void aNodeOfAnotherApplicationIsRefused() {
        startFirst(Journal.class);
        appendToAll("n1");

        assertThatThrownBy(() -> join("n2", Room.class))
                .hasStackTraceContaining("runs [Journal] on n1")
                .hasStackTraceContaining("pando.name");
    }

    @Test
    void anApplicationWhoseClusterWasTakenIsNotSentToAnEmptyOne() {
        startFirst(Journal.class);
        appendToAll("n1");
        cluster.nodes().shutDown("n1");
        join("n2", Room.class);

        assertThatThrownBy(() -> join("n3", Journal.class)).hasStackTraceContaining("Stop the other application");
    }

    record Memo(String id) implements Entity<Memo.Write, String> {
        record Write(String text) implements Ask<Memo, Void> {}

        @Override
        public String init() {
            return "";
        }

        @Override
        public Step<String> handle(Write write, String state) {
            return Step.reply(write, write.text());
        }
    }

    @Test
    void twoApplicationsWithStoredEntitiesAreAdvisedToKeepTheirNames() {
        startFirst(Journal.class);
        appendToAll("n1");
        cluster.nodes().shutDown("n1");
        join("n2", Memo.class);
        cluster.runOn("n2", pando -> pando.call(new Memo("a"), new Memo.Write("kept")));

        assertThatThrownBy(() -> join("n3", Journal.class)).hasStackTraceContaining("Keep their names");
    }

    @Test
    void aNodeWithoutEntitiesTakesNoShards() {
        startFirst(Journal.class);
        join("n2");

        appendToAll("n1");

        assertThat(holders()).containsExactly("n1");
        assertThat(kindProblem("n1")).isEmpty();
        assertThat(kindProblem("n2")).isEmpty();
    }

    @Test
    void aNodeThatLacksAStoredKindTakesNoShards() {
        startFirst(Journal.class, Room.class);
        appendToAll("n1");

        join("n2", Room.class);
        appendToAll("n1");

        assertThat(holders()).containsExactly("n1");
        assertThat(enterAll("n2")).containsOnly(1);
        assertThat(kindProblem("n1")).isEmpty();
    }

    @Test
    void aNodeThatLacksAnInMemoryKindResetsNoEntity() {
        startFirst(Journal.class, Room.class);
        enterAll("n1");

        join("n2", Journal.class);

        assertThat(enterAll("n1")).containsOnly(2);
    }

    @Test
    void aNewKindMovesNoShardUntilItIsUsed() {
        startFirst(Journal.class);
        join("n2", Journal.class, Room.class);
        appendToAll("n1");
        assertThat(holders()).containsExactly("n1", "n2");

        assertThat(enterAll("n2")).containsOnly(1);

        assertThat(holders()).containsExactly("n2");
    }

    @Test
    void aNodeTakesShardsAgainWhenNoOtherKnowsMore() {
        startFirst(Journal.class, Room.class);
        enterAll("n1");
        join("n2", Journal.class);

        cluster.nodes().shutDown("n1");
        appendToAll("n2");

        assertThat(holders()).containsExactly("n2");
    }

    @Test
    void healthNamesTheKindsIfNoNodeKnowsAllInUse() {
        startFirst(Journal.class, Room.class);
        enterAll("n1");
        join("n2", Journal.class, Order.class);

        cluster.runOn("n2", pando -> pando.runtime().shardOf(new Order(1)));
        cluster.runFor(REBALANCING);

        assertThat(kindProblem("n2").orElseThrow()).contains("the kind Order is unavailable in the shards of n1");
        appendToAll("n2");
    }

    @Test
    void healthNamesAKindThatAnUnreachableNodeLacks() {
        startFirst(Journal.class);
        join("n2", Journal.class, Room.class);
        appendToAll("n1");
        cluster.nodes().partition(List.of("n1"));
        cluster.runFor(REBALANCING);

        assertThat(failure(() -> enterAll("n2"))).hasMessageContaining("does not know this kind");

        assertThat(kindProblem("n1").orElseThrow()).contains("the kind Room is unavailable in the shards of n1");
        assertThat(kindProblem("n2")).isEqualTo(kindProblem("n1"));
    }
}
