package dev.pando.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pando.core.Node;
import dev.pando.core.Protocols;
import dev.pando.core.Resources;
import dev.pando.core.StateStore;
import dev.pando.core.StateStoreException;
import dev.pando.core.Token;
import dev.pando.testkit.SimulatedStateStoreTest.Counter;
import java.time.Duration;
import java.util.List;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;

/// The store that a [TestCluster] gives to its nodes, and its faults.
final class TestClusterStoreTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    private static final Duration LONG = Duration.ofHours(1);
    private static final Setup<Boolean> SETUP = Setup.of(Protocols.of(Counter.class), Resources::none, (_, _) -> true);

    private static TestCluster<Boolean> simulated() {
        return SimulatedNodes.start(Simulation.of(1), 1, SETUP);
    }

    private static int add(TestCluster<Boolean> cluster) {
        Node node = cluster.member("n1").node();
        return cluster.call(node, () -> node.call(node.start(new Counter()), new Counter.Add(1)));
    }

    private static boolean write(StateStore store, String key, Token token) {
        return store.write(key, token, new StateStore.Change(new byte[] {1}, List.of(), List.of()), TIMEOUT);
    }

    private static Token open(TestCluster<Boolean> cluster, String key) {
        Token token = cluster.member("n1").node().nextToken();
        assertThat(cluster.store().open(key, token, TIMEOUT)).isInstanceOf(StateStore.Opening.Opened.class);
        return token;
    }

    private static boolean writeInProcess(TestCluster<Boolean> cluster, String key, Token token) {
        return cluster.call(cluster.member("n1").node(), () -> write(cluster.store(), key, token));
    }

    @Test
    void aDurableStateSurvivesTheCrashOfItsNodeWithoutAnySetup() {
        try (TestCluster<Boolean> cluster = simulated()) {
            assertThat(add(cluster)).isOne();

            cluster.crash("n1");
            cluster.restart("n1");

            assertThat(add(cluster)).isEqualTo(2);
        }
    }

    @Test
    void realNodesHaveTheStoreToo() {
        try (TestCluster<Boolean> cluster = RealNodes.start(1, 1, SETUP)) {
            assertThat(add(cluster)).isOne();
            assertThat(cluster.store().keys("", "", 10, TIMEOUT)).containsExactly("counter");
        }
    }

    @Test
    void aSetupKeepsItsOwnStore() {
        Simulation simulation = Simulation.of(1);
        SimulatedStateStore own = SimulatedStateStore.of(simulation);
        try (TestCluster<Boolean> cluster = SimulatedNodes.start(
                simulation, 1, Protocols.of(Counter.class), () -> Resources.of(own), (_, _) -> true)) {
            assertThat(add(cluster)).isOne();

            assertThat(own.keys("", "", 10, TIMEOUT)).containsExactly("counter");
            assertThatIllegalStateException().isThrownBy(cluster::store);
        }
    }

    @Test
    void aHungOrReadOnlyStoreCommitsNothingUntilItIsHealed() {
        List<BiConsumer<SimulatedStateStore, Duration>> faults =
                List.of(SimulatedStateStore::hang, SimulatedStateStore::readOnly);
        for (var fault : faults) {
            try (TestCluster<Boolean> cluster = simulated()) {
                Token token = open(cluster, "key");
                fault.accept(cluster.store(), LONG);

                assertThatThrownBy(() -> writeInProcess(cluster, "key", token)).isInstanceOf(StateStoreException.class);
                assertThat(cluster.store().keys("", "", 10, TIMEOUT)).isEmpty();

                cluster.heal();
                assertThat(writeInProcess(cluster, "key", token)).isTrue();
            }
        }
    }

    @Test
    void aShortHangOnlyDelaysACommit() {
        try (TestCluster<Boolean> cluster = simulated()) {
            Token token = open(cluster, "key");
            long begun = cluster.simulation().nanos();
            cluster.store().hang(Duration.ofSeconds(2));

            assertThat(writeInProcess(cluster, "key", token)).isTrue();
            assertThat(Duration.ofNanos(cluster.simulation().nanos() - begun))
                    .isBetween(Duration.ofSeconds(2), TIMEOUT);
        }
    }

    @Test
    void aCommitWhoseAnswerIsLostIsStored() {
        try (TestCluster<Boolean> cluster = simulated()) {
            cluster.store().loseAnswers(LONG);
            int lost = 0;

            for (int i = 0; i < 20; i++) {
                try {
                    assertThat(writeInProcess(cluster, "key" + i, open(cluster, "key" + i)))
                            .isTrue();
                } catch (StateStoreException _) {
                    lost++;
                }
            }

            assertThat(lost).isBetween(1, 19);
            assertThat(cluster.store().keys("key", "", 100, TIMEOUT)).hasSize(20);
        }
    }

    @Test
    void keysArePagedAndADeletionFencesTheWriter() {
        try (TestCluster<Boolean> cluster = simulated()) {
            SimulatedStateStore store = cluster.store();
            for (String key : List.of("a", "b/2", "b/1", "c")) {
                assertThat(write(store, key, open(cluster, key))).isTrue();
            }
            assertThat(store.keys("b/", "", 1, TIMEOUT)).containsExactly("b/1");
            assertThat(store.keys("b/", "b/1", 5, TIMEOUT)).containsExactly("b/2");
            Token token = open(cluster, "a");
            assertThat(store.isCurrent("a", token, TIMEOUT)).isTrue();

            assertThat(store.delete("a", TIMEOUT)).isTrue();

            assertThat(store.isCurrent("a", token, TIMEOUT)).isFalse();
            assertThat(write(store, "a", token)).isFalse();
            assertThat(store.keys("a", "", 5, TIMEOUT)).isEmpty();
            assertThat(write(store, "a", open(cluster, "a"))).isTrue();
        }
    }
}
