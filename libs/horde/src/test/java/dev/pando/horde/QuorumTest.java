package dev.pando.horde;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pando.cluster.Cluster;
import dev.pando.cluster.ClusterConfig;
import dev.pando.core.Node;
import dev.pando.core.NodeName;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Who has a majority, and how a placement asks for it.
class QuorumTest {

    private static final NodeName A = name(0);
    private static final NodeName B = name(1);
    private static final NodeName C = name(2);
    private static final NodeName X = NodeName.of("x");

    private static NodeName name(int i) {
        return NodeName.of("v" + i);
    }

    private static Quorum of(int voters) {
        return Quorum.of(IntStream.range(0, voters).mapToObj(QuorumTest::name).toArray(NodeName[]::new));
    }

    /// The nodes of the bits that are set: voters, and two more that are none.
    private static Set<NodeName> side(int bits, int nodes) {
        Set<NodeName> side = new TreeSet<>();
        IntStream.range(0, nodes).filter(i -> (bits & (1 << i)) != 0).forEach(i -> side.add(name(i)));
        return side;
    }

    // ---- who has the majority

    /// All ways to part so many voters and two other nodes in two sides.
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7})
    void ofTwoSidesOneAtMostMayPlace(int voters) {
        Quorum quorum = of(voters);
        int nodes = voters + 2;
        for (int bits = 0; bits < 1 << nodes; bits++) {
            Set<NodeName> side = side(bits, nodes);
            Set<NodeName> other = side(~bits, nodes);

            boolean evenly = side.stream().filter(quorum.voters()::contains).count() * 2 == voters;

            assertThat(quorum.isMetBy(side) && quorum.isMetBy(other)).isFalse();
            assertThat(quorum.isMetBy(side) || quorum.isMetBy(other)).isEqualTo(!evenly);
        }
    }

    @Test
    void withoutAnyVoterNobodyMayPlace() {
        assertThat(of(3).isMetBy(List.of())).isFalse();
        assertThat(of(3).isMetBy(List.of(X, NodeName.of("y"), NodeName.of("z"))))
                .isFalse();
    }

    @Test
    void halfOfAnEvenNumberIsNotEnough() {
        assertThat(of(4).majority()).isEqualTo(3);
        assertThat(of(4).isMetBy(List.of(name(0), name(1)))).isFalse();
        assertThat(of(2).isMetBy(List.of(name(0)))).isFalse();
    }

    @Test
    void votersThatAreNoneAreRefused() {
        assertThatThrownBy(Quorum::of).hasMessageContaining("no voters");
        assertThatThrownBy(() -> Quorum.of(A, B, A)).hasMessageContaining("name each once");
    }

    @Test
    void aMarginThatIsShorterThanWhatANodeNeedsToStopIsRefused() {
        assertThatThrownBy(() -> of(3).margin(Duration.ofSeconds(9)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("a margin of PT9S with a grace of PT3S")
                .hasMessageContaining("must be at least PT10S");
        assertThatThrownBy(() -> of(3).grace(Duration.ofSeconds(4))).hasMessageContaining("must be at least PT11S");
        assertThat(of(3).margin(Duration.ofSeconds(30))
                        .grace(Duration.ofSeconds(20))
                        .margin())
                .isEqualTo(Duration.ofSeconds(30));
    }

    @Test
    void aLongerFailureTimeoutNeedsALongerMargin() {
        Duration timeout = Duration.ofSeconds(20);
        Quorum fitting = of(3).forFailureTimeout(timeout);
        assertThat(fitting.margin()).hasSeconds(28 + 3);
        assertThat(fitting.forFailureTimeout(ClusterConfig.FAILURE_TIMEOUT)).isEqualTo(fitting);

        try (Node node = Node.start("alone")) {
            Cluster cluster = Cluster.of(node, ClusterConfig.of("test").failureTimeout(timeout));

            assertThatThrownBy(() -> DistributedSupervisor.of(cluster, "workers", Placement.quorum(A, B, C)))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageEndingWith("it must be at least PT31S; use Quorum.forFailureTimeout");
            DistributedSupervisor.of(
                    cluster, "workers", Placement.consistentHash().withQuorum(fitting));
        }
    }

    @Test
    void aPlacementKeepsItsQuorumAmongLabels() {
        Placement placement = Placement.quorum(A, B, C).only("region", "east").preferring("disk", "fast");

        assertThat(placement.required()).isEqualTo(Optional.of(of(3)));
        assertThat(Placement.consistentHash().only("region", "east").required()).isEmpty();
        assertThat(Placement.random().withQuorum(of(3)).required()).isPresent();
    }

    @Test
    void aQuorumDoesNotChangeWhoIsChosen() {
        List<Candidate> candidates = Supervisors.candidates(List.of(A, B, C));
        for (int i = 0; i < 100; i++) {
            assertThat(Placement.quorum(A, B, C).place("child-" + i, candidates))
                    .isEqualTo(Placement.consistentHash().place("child-" + i, candidates));
            assertThat(Placement.random().withQuorum(of(3)).place("child-" + i, 7, candidates))
                    .isEqualTo(Placement.random().place("child-" + i, 7, candidates));
        }
    }

    @Test
    void votersMayBeNamedByText() {
        assertThat(Placement.quorum("a", "b@host", "c").required())
                .contains(Quorum.of(NodeName.of("a"), NodeName.of("b@host"), NodeName.of("c")));
    }
}
