package dev.pando.horde;

import static dev.pando.tools.Failures.failsWith;
import static dev.pando.tools.Poll.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.core.ExitReason;
import dev.pando.core.NodeName;
import dev.pando.core.Pid;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Supervisors with a quorum. The margin is so long that no child is taken over for its sake; what happens when it is
/// over is tested in simulated time.
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class QuorumSupervisorTest extends HerdFixture {

    private static final int CHILDREN = 30;
    private static final Duration SHORT = Duration.ofMillis(50);

    private static Placement voters(int count) {
        NodeName[] voters =
                IntStream.range(0, count).mapToObj(i -> NodeName.of("n" + i)).toArray(NodeName[]::new);
        return Placement.consistentHash().withQuorum(Quorum.of(voters).margin(Duration.ofHours(1)));
    }

    private static List<DistributedSupervisor> on(Herd herd) {
        List<DistributedSupervisor> supervisors = Supervisors.on(herd, voters(3), (_, _, _) -> true);
        supervisors.forEach(supervisor -> supervisor.waitForQuorum(Supervisors.LIMIT));
        return supervisors;
    }

    private List<DistributedSupervisor> threeWithChildren() {
        herd = new Herd(3, Worker.class);
        List<DistributedSupervisor> supervisors = on(herd);
        Supervisors.start(supervisors, CHILDREN);
        Supervisors.awaitRunning(supervisors, CHILDREN);
        return supervisors;
    }

    private static void awaitSuspended(Herd herd, List<DistributedSupervisor> supervisors, int i) {
        eventually(() -> {
            assertThat(supervisors
                            .get(i)
                            .statusOf(herd.name(i), Supervisors.LIMIT)
                            .hasQuorum())
                    .isFalse();
            assertThat(herd.copies().values())
                    .allMatch(pids -> pids.stream().noneMatch(pid -> pid.node().equals(herd.name(i))));
        });
    }

    private static List<String> idsOn(DistributedSupervisor supervisor, NodeName node) {
        return supervisor.children().stream()
                .filter(child -> child.owner().equals(node))
                .map(Child::id)
                .sorted()
                .toList();
    }

    @Test
    void aNodeWithoutAQuorumWaitsAndStartsNothing() {
        herd = new Herd(1, Worker.class);
        List<DistributedSupervisor> supervisors = new ArrayList<>(Supervisors.on(herd, voters(3), (_, _, _) -> true));
        DistributedSupervisor first = supervisors.getFirst();
        failsWith(new ExitReason.Timeout(SHORT), () -> first.waitForQuorum(SHORT));
        failsWith(new ExitReason.NoQuorum(herd.name(0)), () -> first.startOrGet(Worker.spec("x")));
        failsWith(new ExitReason.NoQuorum(herd.name(0)), () -> first.terminate("x", Supervisors.LIMIT));
        assertThat(herd.census.births()).isEmpty();

        int second = herd.join(herd.resources(), Worker.class);
        supervisors.add(Supervisors.on(herd.clusters.get(second), voters(3)));

        supervisors.forEach(supervisor -> supervisor.waitForQuorum(Supervisors.LIMIT));
        supervisors.forEach(supervisor ->
                assertThat(supervisor.startOrGet(Worker.spec("x")).pid()).isNotNull());
        assertThat(herd.census.births()).hasSize(1);
    }

    @Test
    void withoutAQuorumNobodyWaits() {
        DistributedSupervisor alone = supervisors(1, Worker.class).getFirst();

        alone.waitForQuorum(Supervisors.LIMIT);

        assertThat(alone.statusOf(herd.name(0), Supervisors.LIMIT).hasQuorum()).isTrue();
    }

    @Test
    void aPartitionedNodeStopsItsChildrenAndRestartsThemAfterTheHeal() {
        List<DistributedSupervisor> supervisors = threeWithChildren();
        List<String> own = idsOn(supervisors.get(2), herd.name(2));

        herd.cut(List.of(2), List.of(0, 1));

        awaitSuspended(herd, supervisors, 2);
        assertThat(supervisors.get(2).children())
                .extracting(Child::state)
                .containsOnly(ChildState.SUSPENDED, ChildState.LOST_OWNER);
        assertThat(Supervisors.pids(supervisors.get(2), CHILDREN)).isEmpty();
        failsWith(
                new ExitReason.NoQuorum(herd.name(2)), () -> supervisors.get(2).startOrGet(Worker.spec("new")));
        assertThat(supervisors.get(0).startOrGet(Worker.spec("c" + CHILDREN)).pid())
                .isNotNull();
        herd.heal();

        Supervisors.awaitOneEach(herd, supervisors, CHILDREN + 1);
        assertThat(idsOn(supervisors.get(0), herd.name(2))).isEqualTo(own);
        assertThat(supervisors.get(0).children())
                .as("nobody has taken them over")
                .allMatch(child -> child.takeOvers() == 0);
        assertThat(herd.census.ends())
                .extracting(Census.End::reason)
                .containsOnly(ExitReason.shutdown())
                .hasSize(own.size());
    }

    @Test
    void threeNodesThatAreAllAloneStopAllAndGoOnTogether() {
        List<DistributedSupervisor> supervisors = threeWithChildren();
        List<String> first = idsOn(supervisors.get(0), herd.name(0));

        herd.cut(List.of(0), List.of(1, 2));
        herd.cut(List.of(1), List.of(2));
        for (int i : herd.alive()) {
            awaitSuspended(herd, supervisors, i);
        }
        assertThat(herd.copies()).isEmpty();
        herd.heal();

        Supervisors.awaitOneEach(herd, supervisors, CHILDREN);
        assertThat(idsOn(supervisors.get(1), herd.name(0))).isEqualTo(first);
    }

    /// Not one restart of these counts as a failure, of which a child may have three in five seconds.
    @Test
    void manyPartitionsEndNoChild() {
        List<DistributedSupervisor> supervisors = threeWithChildren();

        for (int i = 0; i < 12; i++) {
            herd.cut(List.of(i % 3), herd.others(i % 3));
            if (i % 3 == 0) {
                awaitSuspended(herd, supervisors, i % 3);
            }
            herd.heal();
        }

        Supervisors.awaitOneEach(herd, supervisors, CHILDREN);
    }

    @Test
    void aChildThatWasTerminatedMeanwhileDoesNotComeBack() {
        herd = new Herd(3, Worker.class);
        List<DistributedSupervisor> supervisors = on(herd);
        String id = Supervisors.placedOn(herd, 2, 1).getFirst();
        supervisors.get(0).startOrGet(Worker.spec(id));
        Supervisors.awaitRunning(supervisors, 1);
        herd.cut(List.of(2), List.of(0, 1));
        awaitSuspended(herd, supervisors, 2);
        eventually(() -> assertThat(Supervisors.state(supervisors.get(0), id)).containsExactly(ChildState.LOST_OWNER));

        assertThat(supervisors.get(0).terminate(id, Supervisors.LIMIT)).isTrue();
        failsWith(
                new ExitReason.NoQuorum(herd.name(2)), () -> supervisors.get(2).terminate(id, Supervisors.LIMIT));
        herd.heal();

        supervisors.get(2).waitForQuorum(Supervisors.LIMIT);
        assertThat(herd.census.births(id)).hasSize(1);
        assertThat(supervisors).allMatch(supervisor -> supervisor.children().isEmpty());
    }

    @Test
    void aPartitionAloneDoesNotStartACrashedChild() {
        herd = new Herd(3, Worker.class, Poison.class);
        List<DistributedSupervisor> supervisors = on(herd);
        Pid first = supervisors.getFirst().startOrGet(Poison.spec("poison")).pid();
        eventually(() -> assertThat(supervisors)
                .allMatch(one -> Supervisors.state(one, "poison").equals(List.of(ChildState.CRASHED))));
        int owner = herd.indexOf(first.node());

        herd.cut(List.of(owner), herd.others(owner));
        awaitSuspended(herd, supervisors, owner);
        herd.heal();

        supervisors.get(owner).waitForQuorum(Supervisors.LIMIT);
        eventually(() -> assertThat(supervisors)
                .allMatch(one -> Supervisors.state(one, "poison").equals(List.of(ChildState.CRASHED))));
        assertThat(herd.census.births("poison")).hasSize(4);
    }

    @Test
    void theChildrenOfANodeThatLeavesGracefullyAreTakenOverAtOnce() {
        List<DistributedSupervisor> supervisors = threeWithChildren();

        herd.close(2);

        Supervisors.awaitOneEach(herd, supervisors, CHILDREN);
    }

    @Test
    void theChildrenOfACrashedNodeWaitUntilItIsStartedAnew() {
        herd = new Herd(3, Worker.class);
        List<DistributedSupervisor> supervisors = new ArrayList<>(on(herd));
        Supervisors.start(supervisors, CHILDREN);
        Supervisors.awaitRunning(supervisors, CHILDREN);
        List<String> own = idsOn(supervisors.get(0), herd.name(2));

        herd.crash(2);
        eventually(() -> assertThat(supervisors.get(0).children())
                .filteredOn(child -> child.state() == ChildState.LOST_OWNER)
                .hasSameSizeAs(own));
        assertThat(herd.census.births()).hasSize(CHILDREN);
        int back = herd.rejoin(2, Worker.class);
        supervisors.add(Supervisors.on(herd.clusters.get(back), voters(3)));

        Supervisors.awaitOneEach(herd, supervisors, CHILDREN);
        assertThat(herd.census.births()).hasSize(CHILDREN + own.size());
    }

    @Test
    void aSupervisorThatIsKilledAndStartedAgainGetsItsChildrenBack() {
        herd = new Herd(3, Worker.class);
        List<DistributedSupervisor> supervisors = on(herd);
        List<Pid> before = Supervisors.start(supervisors, CHILDREN);
        Supervisors.awaitRunning(supervisors, CHILDREN);
        List<Pid> third =
                before.stream().filter(pid -> pid.node().equals(herd.name(2))).toList();

        Pid server = herd.node(2).whereis(Supervisors.SERVER).orElseThrow();
        herd.node(2).exit(server, ExitReason.killed());

        eventually(() -> assertThat(third).noneMatch(herd::isAlive));
        eventually(() -> {
            assertThat(Supervisors.pids(supervisors.get(0), CHILDREN)).hasSize(CHILDREN);
            assertThat(herd.copies())
                    .hasSize(CHILDREN)
                    .allSatisfy((_, pids) -> assertThat(pids).hasSize(1));
        });
    }
}
