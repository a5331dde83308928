package dev.pando.horde;

import static dev.pando.horde.Supervisors.LIMIT;
import static dev.pando.tools.Poll.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.core.ChildSpec;
import dev.pando.core.NodeName;
import dev.pando.core.Restart;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// How a child came to its node, as all nodes tell it.
class ArrivalTest extends HerdFixture {

    private static void awaitCause(
            List<DistributedSupervisor> supervisors, String id, NodeName owner, Arrival.Cause cause) {
        eventually(() -> assertThat(supervisors).allSatisfy(supervisor -> {
            assertThat(supervisor.children())
                    .filteredOn(child -> child.id().equals(id))
                    .extracting(Child::owner, Child::state)
                    .containsExactly(org.assertj.core.groups.Tuple.tuple(owner, ChildState.RUNNING));
            assertThat(supervisor.arrival(id)).map(Arrival::cause).contains(cause);
        }));
    }

    @Test
    void aChildWasStartedThenMovedThenTakenOver() {
        List<DistributedSupervisor> supervisors = supervisors(3, Purse.class);
        String id = Supervisors.placedOn(herd, 0, 1).getFirst();
        Instant before = Instant.now();
        supervisors.getFirst().startOrGet(Purse.spec(id));
        awaitCause(supervisors, id, herd.name(0), Arrival.Cause.STARTED);
        assertThat(supervisors.get(1).arrival(id).orElseThrow().time()).isBetween(before.minusMillis(1), Instant.now());

        supervisors.get(1).move(id, herd.name(2), LIMIT);
        awaitCause(supervisors, id, herd.name(2), Arrival.Cause.MOVED);

        herd.crash(2);
        Supervisors.awaitRunningWithout(supervisors.getFirst(), id, herd.name(2));
        assertThat(supervisors.getFirst().arrival(id)).map(Arrival::cause).contains(Arrival.Cause.TAKEN_OVER);
        assertThat(supervisors.getFirst().arrival("nobody")).isEmpty();
    }

    @Test
    void aChildThatFollowsThePlacementWasRedistributed() {
        List<DistributedSupervisor> supervisors = new ArrayList<>(supervisors(2, Purse.class));
        int third = herd.join(herd.resources(), Purse.class);
        herd.awaitAll();
        String id = Supervisors.placedOn(herd, third, 1).getFirst();
        supervisors.getFirst().startOrGet(Purse.spec(id));
        supervisors.add(Supervisors.on(herd, third));
        eventually(() -> assertThat(supervisors.getFirst().misplaced(LIMIT)).isOne());

        supervisors.getFirst().redistribute(LIMIT);

        awaitCause(supervisors, id, herd.name(third), Arrival.Cause.REDISTRIBUTED);
    }

    @Test
    void allNodesSeeADrainAndAnUndrainedNodeTakesChildrenAgain() {
        List<DistributedSupervisor> supervisors = supervisors(2, Purse.class);
        String id = Supervisors.placedOn(herd, 0, 1).getFirst();
        DistributedSupervisor peer = supervisors.get(1);

        supervisors.getFirst().drain(LIMIT);
        eventually(() -> assertThat(peer.members(LIMIT))
                .isEqualTo(new SupervisorMembers(List.of(herd.name(1)), List.of(herd.name(0)), true)));

        supervisors.getFirst().undrain(LIMIT);
        eventually(() -> assertThat(peer.members(LIMIT).drained()).isEmpty());
        assertThat(peer.startOrGet(Purse.spec(id)).pid().node()).isEqualTo(herd.name(0));
    }

    @Test
    void aDrainedNodeGivesItsChildrenAwayAndTakesNoMore() {
        List<DistributedSupervisor> supervisors = supervisors(3, Purse.class);
        List<String> ids = Supervisors.placedOn(herd, 0, 3);
        ids.subList(0, 2).forEach(id -> supervisors.get(1).startOrGet(Purse.spec(id)));

        assertThat(supervisors.getFirst().drain(LIMIT)).isZero();

        for (String id : ids.subList(0, 2)) {
            Supervisors.awaitRunningWithout(supervisors.getFirst(), id, herd.name(0));
            assertThat(supervisors.getFirst().arrival(id)).map(Arrival::cause).contains(Arrival.Cause.DRAINED);
        }
        assertThat(supervisors.get(1).startOrGet(Purse.spec(ids.get(2))).pid().node())
                .isNotEqualTo(herd.name(0));
        assertThat(supervisors.getFirst().drain(LIMIT)).as("once more").isZero();
    }

    @Test
    void aTemporaryChildWithoutStateStaysOnADrainedNode() {
        List<DistributedSupervisor> supervisors = supervisors(2, Worker.class);
        String id = Supervisors.placedOn(herd, 0, 1).getFirst();
        ChildSpec temporary = Worker.spec(id).restart(Restart.TEMPORARY);
        supervisors.getFirst().startOrGet(temporary);

        assertThat(supervisors.getFirst().drain(LIMIT)).isOne();
        assertThat(supervisors.getFirst().lookup(id)).isPresent();
    }
}
