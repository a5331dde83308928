package dev.pando.horde.internal.supervisor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.core.NodeName;
import dev.pando.horde.Quorum;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Which children a node may run, by whom it sees.
class QuorumRulesTest {

    private static final long SECOND = 1_000_000_000;
    private static final NodeName A = name(0);
    private static final NodeName B = name(1);
    private static final NodeName C = name(2);
    private static final NodeName X = NodeName.of("x");
    private static final Owner GONE = new Owner(X, 1);

    private static NodeName name(int i) {
        return NodeName.of("v" + i);
    }

    private static Quorum of(int voters) {
        return Quorum.of(
                IntStream.range(0, voters).mapToObj(QuorumRulesTest::name).toArray(NodeName[]::new));
    }

    /// The nodes of the bits that are set.
    private static Set<NodeName> side(int bits, int nodes) {
        Set<NodeName> side = new TreeSet<>();
        IntStream.range(0, nodes).filter(i -> (bits & (1 << i)) != 0).forEach(i -> side.add(name(i)));
        return side;
    }

    // ---- who is there

    @Test
    void aMajorityMustStayToCount() {
        QuorumDetector detector = met();
        assertThat(detector.look(0, true)).isEqualTo(QuorumDetector.Change.NONE);
        detector.left(B);
        assertThat(detector.look(0, true)).isEqualTo(QuorumDetector.Change.LOST);

        detector.came(B);
        assertThat(detector.look(10 * SECOND, true)).isEqualTo(QuorumDetector.Change.NONE);
        detector.left(B);
        assertThat(detector.look(12 * SECOND, true)).isEqualTo(QuorumDetector.Change.NONE);
        detector.came(C);
        assertThat(detector.look(20 * SECOND, true)).isEqualTo(QuorumDetector.Change.NONE);
        assertThat(detector.look(22 * SECOND, true)).isEqualTo(QuorumDetector.Change.NONE);
        assertThat(detector.look(23 * SECOND, true)).isEqualTo(QuorumDetector.Change.REACHED);
    }

    @Test
    void aMajorityDoesNotCountWhileChildrenStillStop() {
        QuorumDetector detector = met();
        detector.left(B);
        detector.look(0, true);
        detector.came(B);

        detector.look(SECOND, false);

        assertThat(detector.look(100 * SECOND, false)).isEqualTo(QuorumDetector.Change.NONE);
        assertThat(detector.look(101 * SECOND, true)).isEqualTo(QuorumDetector.Change.REACHED);
    }

    @Test
    void aNonVoterNeedsAMajorityToo() {
        QuorumDetector detector = new QuorumDetector(of(3), X);
        detector.came(A);
        assertThat(detector.look(0, true)).isEqualTo(QuorumDetector.Change.NONE);
        detector.came(NodeName.of("y"));
        assertThat(detector.look(9 * SECOND, true)).isEqualTo(QuorumDetector.Change.NONE);
        detector.came(C);
        assertThat(detector.look(9 * SECOND, true)).isEqualTo(QuorumDetector.Change.NONE);
        assertThat(detector.look(12 * SECOND, true)).isEqualTo(QuorumDetector.Change.REACHED);
    }

    @Test
    void aPausedNodeCountsNoPeerUntilItIsReportedAgain() {
        QuorumDetector detector = met();

        detector.clear();

        assertThat(detector.look(0, true)).isEqualTo(QuorumDetector.Change.LOST);
        assertThat(detector.isThere(B)).isFalse();
    }

    private static QuorumDetector met() {
        return met(new QuorumDetector(of(3), A), List.of(B));
    }

    private static QuorumDetector met(QuorumDetector detector, List<NodeName> there) {
        there.forEach(detector::came);
        detector.look(0, true);
        detector.look(3 * SECOND, true);
        return detector;
    }

    // ---- who is missing

    @Test
    void anOwnerIsReleasedAfterTheMarginByAMajority() {
        FailureReports reports = new FailureReports(of(3), A);
        look(reports, 0);
        reports.hear(B, released(GONE));
        assertThat(reports.isReleased(GONE, 9 * SECOND)).isFalse();

        assertThat(reports.isReleased(GONE, 10 * SECOND)).isTrue();
        assertThat(look(reports, 10 * SECOND).released()).containsExactly(GONE);
    }

    @Test
    void anOwnerThatOneVoterAloneMissesIsNotReleased() {
        FailureReports reports = new FailureReports(of(3), A);
        look(reports, 0);
        reports.hear(B, FailureReports.Report.NOTHING);
        reports.hear(X, released(GONE));

        assertThat(reports.isReleased(GONE, 100 * SECOND)).isFalse();
    }

    @Test
    void aNonVoterLearnsOfTheReleaseFromVoters() {
        FailureReports reports = new FailureReports(of(3), X);
        Owner gone = new Owner(C, 1);
        reports.look(0, Set.of(gone), _ -> false);
        reports.hear(A, released(gone));
        assertThat(reports.isReleased(gone, 100 * SECOND)).isFalse();
        reports.hear(B, released(gone));
        assertThat(reports.isReleased(gone, 100 * SECOND)).isTrue();

        reports.left(B);

        assertThat(reports.isReleased(gone, 100 * SECOND)).isFalse();
    }

    @Test
    void anOwnerThatWasThereInBetweenIsMissedAnew() {
        FailureReports reports = new FailureReports(of(1), A);
        look(reports, 0);
        reports.look(9 * SECOND, Set.of(GONE), GONE::equals);
        look(reports, 10 * SECOND);

        assertThat(reports.isReleased(GONE, 19 * SECOND)).isFalse();
        assertThat(reports.isReleased(GONE, 20 * SECOND)).isTrue();
    }

    /// Otherwise one that knows none of its children would never release it.
    @Test
    void anOwnerThatOthersMissIsLookedForToo() {
        FailureReports reports = new FailureReports(of(3), A);
        reports.hear(X, new FailureReports.Report(List.of(GONE), List.of()));
        assertThat(reports.look(0, Set.of(), _ -> false).missing()).isEmpty();

        assertThat(reports.look(10 * SECOND, Set.of(), _ -> false).released()).containsExactly(GONE);

        reports.hear(X, FailureReports.Report.NOTHING);
        assertThat(reports.look(11 * SECOND, Set.of(), _ -> false)).isEqualTo(FailureReports.Report.NOTHING);
    }

    @Test
    void anotherStartOfTheSameNodeIsNotTheSameOwner() {
        FailureReports reports = new FailureReports(of(1), A);
        look(reports, 0);

        assertThat(reports.isReleased(new Owner(X, 2), 100 * SECOND)).isFalse();
    }

    /// All ways to part five voters and a node that is none in two sides: of a node on one side and one on
    /// the other, never may both run what the first has owned, from the moment when all have noticed.
    @Test
    void noSideTakesOverWhatTheOtherStillRuns() {
        int nodes = 6;
        for (int bits = 1; bits < (1 << nodes) - 1; bits++) {
            List<NodeName> side = List.copyOf(side(bits, nodes));
            List<NodeName> other = List.copyOf(side(~bits, nodes));
            for (NodeName owner : side) {
                for (NodeName heir : other) {
                    boolean runs = sees(owner, side);
                    boolean takes = sees(heir, other) && releases(heir, other, new Owner(owner, 1));
                    assertThat(runs && takes).isFalse();
                    if (of(5).isMetBy(other)) {
                        assertThat(takes).isTrue();
                    }
                }
            }
        }
    }

    private static boolean sees(NodeName self, List<NodeName> side) {
        return met(new QuorumDetector(of(5), self), side).isMet();
    }

    private static boolean releases(NodeName heir, List<NodeName> side, Owner owner) {
        List<NodeName> rest = new ArrayList<>(side);
        rest.remove(heir);
        FailureReports reports = new FailureReports(of(5), heir);
        look(reports, 0, owner);
        for (NodeName each : rest) {
            FailureReports theirs = new FailureReports(of(5), each);
            look(theirs, 0, owner);
            reports.hear(each, look(theirs, 10 * SECOND, owner));
        }
        return reports.isReleased(owner, 10 * SECOND);
    }

    private static FailureReports.Report look(FailureReports reports, long nanos) {
        return look(reports, nanos, GONE);
    }

    private static FailureReports.Report look(FailureReports reports, long nanos, Owner missing) {
        return reports.look(nanos, Set.of(missing), _ -> false);
    }

    private static FailureReports.Report released(Owner owner) {
        return new FailureReports.Report(List.of(owner), List.of(owner));
    }
}
