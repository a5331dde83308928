package dev.pando.horde;

import static dev.pando.tools.Failures.failsWith;
import static dev.pando.tools.Poll.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pando.core.ChildSpec;
import dev.pando.core.ExitException;
import dev.pando.core.ExitReason;
import dev.pando.core.Pid;
import dev.pando.core.Restart;
import dev.pando.core.Self;
import dev.pando.core.Start;
import dev.pando.core.Step;
import dev.pando.core.Token;
import dev.pando.horde.internal.supervisor.protocol.SupervisorProtocol;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class RestartTest extends HerdFixture {

    @Test
    void aPermanentChildIsStartedAgainOnItsNodeHoweverItEnds() {
        List<DistributedSupervisor> supervisors = supervisors(2, Worker.class);
        Pid first = supervisors.getFirst().startOrGet(Worker.spec("x")).pid();

        herd.node(0).cast(first, new Worker.Finish());
        herd.node(0).cast(awaitBirth(herd, supervisors, 2), new Worker.Fail());
        herd.node(0).exit(awaitBirth(herd, supervisors, 3), ExitReason.killed());
        awaitBirth(herd, supervisors, 4);

        assertThat(herd.census.births("x")).allMatch(birth -> birth.pid().node().equals(first.node()));
    }

    /// Waits until `x` has been born so many times, and all nodes find it.
    private static Pid awaitBirth(Herd herd, List<DistributedSupervisor> supervisors, int count) {
        eventually(() -> {
            assertThat(herd.census.births("x")).hasSize(count);
            Pid last = herd.census.births("x").getLast().pid();
            assertThat(supervisors)
                    .allMatch(one -> one.lookup("x").filter(last::equals).isPresent());
        });
        return herd.census.births("x").getLast().pid();
    }

    @Test
    void aRestartKeepsTheToken() {
        DistributedSupervisor supervisor = supervisors(1, Worker.class).getFirst();
        herd.node(0).cast(supervisor.startOrGet(Worker.spec("x")).pid(), new Worker.Fail());

        eventually(() -> assertThat(herd.census.births("x")).hasSize(2));

        List<Token> tokens =
                herd.census.births("x").stream().map(Census.Birth::token).toList();
        assertThat(tokens.get(1)).isEqualTo(tokens.get(0));
    }

    @Test
    void aTransientChildIsStartedAgainOnlyAfterAFailure() {
        List<DistributedSupervisor> supervisors = supervisors(2, Worker.class);
        ChildSpec spec = Worker.spec("x").restart(Restart.TRANSIENT);
        herd.node(0).cast(supervisors.getFirst().startOrGet(spec).pid(), new Worker.Fail());

        herd.node(0).cast(awaitBirth(herd, supervisors, 2), new Worker.Finish());

        eventually(() -> assertThat(supervisors).allMatch(one -> one.children().isEmpty()));
        assertThat(herd.census.births("x")).hasSize(2);
    }

    /// Has nothing to do when it is started again.
    record Errand(String id) implements WorkerVariant {

        @Override
        public Census init() {
            Census census = Self.resource(Census.class);
            census.tried(id, Self.node().name());
            if (census.tries(id).size() > 1) {
                Self.exit(ExitReason.normal());
            }
            return census;
        }

        @Override
        public Step<Census> handle(Worker.Message message, Census census) {
            throw new IllegalStateException("fails");
        }
    }

    @ParameterizedTest
    @EnumSource(
            value = Restart.class,
            names = {"PERMANENT", "TRANSIENT"})
    void aChildThatHasNothingToDoAtALaterStartIsForgotten(Restart restart) {
        List<DistributedSupervisor> supervisors = supervisors(2, Errand.class, Worker.Message.class);
        ChildSpec spec = ChildSpec.of("x", new Errand("x")).restart(restart);

        herd.node(0).cast(supervisors.getFirst().startOrGet(spec).pid(), new Worker.Fail());

        eventually(() -> {
            assertThat(herd.census.tries("x")).hasSize(2);
            assertThat(supervisors).allMatch(one -> one.children().isEmpty());
        });
        failsWith(ExitReason.normal(), () -> supervisors.getLast().startOrGet(spec));
        assertThat(supervisors.getFirst().children()).isEmpty();
    }

    @Test
    void aTemporaryChildEndsWithItsNode() {
        List<DistributedSupervisor> supervisors = supervisors(4, Worker.class);
        List<String> ids = List.of(
                Supervisors.placedOn(herd, 2, 1).getFirst(),
                Supervisors.placedOn(herd, 3, 1).getFirst());
        ids.forEach(id -> supervisors.getFirst().startOrGet(Worker.spec(id).restart(Restart.TEMPORARY)));
        Pid other = supervisors.getFirst().startOrGet(Worker.spec("other")).pid();

        herd.close(2);
        herd.crash(3);

        eventually(() -> assertThat(Supervisors.state(supervisors.getFirst(), ids.getLast()))
                .containsExactly(ChildState.LOST_OWNER));
        eventually(() -> assertThat(Supervisors.state(supervisors.getFirst(), ids.getFirst()))
                .isEmpty());
        herd.node(0).cast(Supervisors.SERVER, new SupervisorProtocol.Tick());
        assertThat(supervisors.getFirst().startOrGet(Worker.spec("later")).pid())
                .isNotEqualTo(other);
        assertThat(ids).allMatch(id -> herd.census.births(id).size() == 1);
        assertThat(supervisors.getFirst().startOrGet(Worker.spec(ids.getLast())))
                .as("when it is asked for")
                .isInstanceOf(Start.Started.class);
    }

    @Test
    void aTemporaryChildIsNeverStartedAgain() {
        List<DistributedSupervisor> supervisors = supervisors(2, Worker.class);
        ChildSpec spec = Worker.spec("x").restart(Restart.TEMPORARY);

        herd.node(0).cast(supervisors.getFirst().startOrGet(spec).pid(), new Worker.Fail());

        eventually(() -> {
            assertThat(herd.census.ends("x")).hasSize(1);
            assertThat(supervisors).allMatch(one -> one.children().isEmpty());
        });
        assertThat(herd.census.births("x")).hasSize(1);
        assertThat(supervisors.get(1).startOrGet(spec)).isInstanceOf(Start.Started.class);
    }

    @Test
    void aChildThatFailsTooOftenIsPausedAndStaysOnItsNode() {
        List<DistributedSupervisor> supervisors = supervisors(3, Worker.class, Poison.class);
        List<Pid> healthy = Supervisors.start(supervisors, 30);
        Supervisors.awaitRunning(supervisors, 30);

        Pid first = supervisors.getFirst().startOrGet(Poison.spec("poison")).pid();

        eventually(() -> assertThat(supervisors)
                .allMatch(one -> Supervisors.state(one, "poison").equals(List.of(ChildState.CRASHED))));
        assertThat(herd.census.births("poison"))
                .hasSize(4)
                .allMatch(birth -> birth.pid().node().equals(first.node()));
        assertThat(Supervisors.pids(supervisors.getFirst(), 30)).isEqualTo(healthy);
        assertThat(healthy).allMatch(herd::isAlive);
    }

    @Test
    void aCrashedChildStartsOnlyOnDemandAfterFailover() {
        List<DistributedSupervisor> supervisors = supervisors(3, Worker.class, Poison.class);
        Pid first = supervisors.getFirst().startOrGet(Poison.spec("poison")).pid();
        eventually(() -> assertThat(supervisors)
                .allMatch(one -> Supervisors.state(one, "poison").equals(List.of(ChildState.CRASHED))));

        herd.crash(herd.indexOf(first.node()));

        List<DistributedSupervisor> survivors =
                herd.alive().stream().map(supervisors::get).toList();
        eventually(() -> assertThat(survivors)
                .allSatisfy(one -> assertThat(one.children()).singleElement().satisfies(child -> {
                    assertThat(child.state()).isEqualTo(ChildState.CRASHED);
                    assertThat(child.owner()).isNotEqualTo(first.node());
                })));
        assertThat(herd.census.births("poison")).as("on the node that is lost").hasSize(4);
        assertThat(survivors.getFirst().startOrGet(Poison.spec("poison"))).isInstanceOf(Start.Started.class);
        assertThat(survivors.getFirst().terminate("poison", Supervisors.LIMIT)).isTrue();
    }

    @Test
    void aCrashedChildCanBeTerminatedAndStartedAnew() {
        List<DistributedSupervisor> supervisors = supervisors(2, Worker.class, Poison.class);
        supervisors.getFirst().startOrGet(Poison.spec("x"));
        eventually(() -> assertThat(supervisors)
                .allMatch(one -> Supervisors.state(one, "x").equals(List.of(ChildState.CRASHED))));

        assertThat(supervisors.get(1).terminate("x", Supervisors.LIMIT)).isTrue();

        assertThat(supervisors.get(1).startOrGet(Worker.spec("x"))).isInstanceOf(Start.Started.class);
    }

    @Test
    void aFailedChildWaitsForItsBackOffAndCanBeTerminatedMeanwhile() {
        herd = new Herd(2, Worker.class);
        Duration wait = Duration.ofMinutes(10);
        List<DistributedSupervisor> supervisors = Supervisors.on(
                herd, SupervisorOptions.of(Placement.consistentHash()).backOff(wait, wait));
        herd.node(0).cast(supervisors.getFirst().startOrGet(Worker.spec("x")).pid(), new Worker.Fail());

        eventually(() -> assertThat(supervisors)
                .allMatch(one -> Supervisors.state(one, "x").equals(List.of(ChildState.PENDING))));
        assertThat(supervisors.getLast().lookup("x")).isEmpty();

        assertThat(supervisors.getLast().terminate("x", Supervisors.LIMIT)).isTrue();
        assertThat(herd.census.births("x")).hasSize(1);
    }

    @Test
    void aChildThatFailsAgainAndAgainIsPausedAfterItsWaits() {
        herd = new Herd(2, Worker.class, Poison.class);
        List<DistributedSupervisor> supervisors = Supervisors.on(
                herd,
                SupervisorOptions.of(Placement.consistentHash()).backOff(Duration.ofMillis(10), Duration.ofMillis(80)));
        long begun = System.nanoTime();

        supervisors.getFirst().startOrGet(Poison.spec("poison"));

        eventually(() -> assertThat(supervisors)
                .allMatch(one -> Supervisors.state(one, "poison").equals(List.of(ChildState.CRASHED))));
        assertThat(herd.census.births("poison")).hasSize(4);
        assertThat(Duration.ofNanos(System.nanoTime() - begun))
                .as("10, 20 and 40 ms")
                .isGreaterThanOrEqualTo(Duration.ofMillis(70));
    }

    @Test
    void theBackOffStaysAtItsMaximum() {
        herd = new Herd(1, Worker.class, Poison.class);
        List<DistributedSupervisor> supervisors = Supervisors.on(
                herd,
                SupervisorOptions.of(Placement.consistentHash())
                        .intensity(10, Duration.ofMinutes(1))
                        .backOff(Duration.ofMillis(1), Duration.ofMillis(40)));
        long begun = System.nanoTime();

        supervisors.getFirst().startOrGet(Poison.spec("poison"));

        eventually(() ->
                assertThat(Supervisors.state(supervisors.getFirst(), "poison")).containsExactly(ChildState.CRASHED));
        assertThat(Duration.ofNanos(System.nanoTime() - begun))
                .as("1, 2, 4, 8, 16 and 32 ms, and four times 40")
                .isGreaterThanOrEqualTo(Duration.ofMillis(223));
    }

    @Test
    void aReasonThatIsNotSerializableReachesTheCallerAsText() {
        List<DistributedSupervisor> supervisors = supervisors(3, Worker.class, Unspeakable.class);
        List<Pid> healthy = Supervisors.start(supervisors, 12);
        for (int i = 0; i < 6; i++) {
            ChildSpec spec = ChildSpec.of("u" + i, new Unspeakable("u" + i));

            assertThatThrownBy(() -> supervisors.getFirst().startOrGet(spec))
                    .isInstanceOfSatisfying(
                            ExitException.class,
                            e -> assertThat(e.reason().toString()).contains("Secret"));
        }
        assertThat(healthy).allMatch(herd::isAlive);
    }
}
