package dev.pando.horde;

import static dev.pando.tools.Failures.failsWith;
import static dev.pando.tools.Poll.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.core.Down;
import dev.pando.core.ExitReason;
import dev.pando.core.Pid;
import dev.pando.core.Registration;
import dev.pando.core.Self;
import dev.pando.core.Token;
import dev.pando.core.wire.Payload;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class HordeRegistryTest extends HerdFixture {

    record Seat(int row, String letter) {}

    @Test
    void aNameForAProcessOfAnotherNodeIsFoundOnTheCallersNodeAtOnce() {
        herd = new Herd(3, Seat.class);
        List<HordeRegistry> registries = Names.on(herd);
        for (int i = 0; i < 30; i++) {
            Seat key = new Seat(i, "a");
            HordeRegistry caller = registries.get(i % 3);
            Pid pid = new Holder(herd.node((i + 1) % 3)).pid;

            assertThat(caller.register(key, pid, "v" + i)).isInstanceOf(Registration.Registered.class);

            assertThat(caller.lookup(key)).contains(pid);
            assertThat(caller.value(key)).contains("v" + i);
        }
        eventually(() -> assertThat(registries).allMatch(registry -> registry.count() == 30));
    }

    @Test
    void aNameThatIsHeldIsRefusedOnEveryNode() {
        List<HordeRegistry> registries = registries(3);
        Pid holder = new Holder(herd.node(0)).pid;
        registries.getFirst().register("x", holder, 1);
        Names.awaitHolder(registries, "x", holder);

        for (int i = 0; i < 3; i++) {
            Pid other = new Holder(herd.node(i)).pid;
            assertThat(registries.get((i + 1) % 3).register("x", other, 2)).isEqualTo(new Registration.Taken(holder));
        }
        assertThat(registries.getFirst().register("x", holder, 2)).isEqualTo(new Registration.Taken(holder));
    }

    @Test
    void aNodeThatJoinsKnowsTheNamesBeforeItGrantsAny() {
        List<HordeRegistry> registries = registries(2);
        Holder holder = new Holder(herd.node(0));
        for (int i = 0; i < 1200; i++) {
            registries.getFirst().register("n" + i, holder.pid, i);
        }
        herd.join(herd.resources());
        herd.awaitAll();

        HordeRegistry joined = HordeRegistry.start(herd.clusters.get(2), "names");

        Pid late = new Holder(herd.node(2)).pid;
        assertThat(joined.register("n1199", late, "late")).isEqualTo(new Registration.Taken(holder.pid));
        assertThat(holder.signals()).isEmpty();
    }

    @Test
    void aNameIsFreeOnItsNodeWhenItsHoldersExitIsReported() {
        HordeRegistry registry = registries(2).getFirst();
        for (int i = 0; i < 50; i++) {
            Holder holder = new Holder(herd.node(0));
            registry.register("x", holder.pid, i);
            CompletableFuture<Registration> next = new CompletableFuture<>();
            herd.node(0).spawn(() -> {
                Self.monitor(holder.pid);
                holder.stop();
                Self.receive(Down.class);
                assertThat(registry.lookup("x")).isEmpty();
                next.complete(registry.register("x", Self.pid(), "next"));
            });

            assertThat(next.orTimeout(10, TimeUnit.SECONDS).join()).isInstanceOf(Registration.Registered.class);
            eventually(() -> assertThat(registry.lookup("x")).isEmpty());
        }
    }

    @Test
    void theNamesOfAProcessAreFreedOnAllNodesWhenItEnds() {
        List<HordeRegistry> registries = registries(3);
        Holder holder = new Holder(herd.node(1));
        registries.get(0).register("x", holder.pid, 1);
        registries.get(2).register("y", holder.pid, 2);
        Names.awaitHolder(registries, "x", holder.pid);
        Names.awaitHolder(registries, "y", holder.pid);

        holder.stop();

        eventually(() -> assertThat(registries).allMatch(registry -> registry.count() == 0));
        Pid next = new Holder(herd.node(2)).pid;
        assertThat(registries.get(0).register("x", next, 3)).isInstanceOf(Registration.Registered.class);
        Names.awaitHolder(registries, "x", next);
    }

    @Test
    void onlyTheHolderGivesANameUp() {
        List<HordeRegistry> registries = registries(2);
        Holder holder = new Holder(herd.node(0));
        registries.get(0).register("x", holder.pid, 1);
        Names.awaitHolder(registries, "x", holder.pid);

        registries.get(1).unregister("x", new Holder(herd.node(1)).pid);
        registries.get(1).unregister("x", new Holder(herd.node(0)).pid);
        assertThat(registries.get(0).lookup("x")).contains(holder.pid);

        registries.get(1).unregister("x", holder.pid);

        assertThat(registries.get(0).lookup("x")).isEmpty();
        eventually(() -> assertThat(registries.get(1).lookup("x")).isEmpty());
    }

    @Test
    void theHolderOfANameKnowsItsTokenUntilItGivesItUp() throws Exception {
        HordeRegistry registry = registries(2).getFirst();
        CompletableFuture<List<Optional<Token>>> seen = new CompletableFuture<>();
        herd.node(0).spawn(() -> {
            Optional<Token> before = token(registry, "x");
            Registration.Registered claim = granted(registry.register("x", Self.pid(), 1));
            Optional<Token> held = token(registry, "x");
            registry.unregister("x", Self.pid());
            seen.complete(List.of(before, Optional.of(claim.token()), held, token(registry, "x")));
        });

        List<Optional<Token>> tokens = seen.get(10, TimeUnit.SECONDS);
        assertThat(tokens.get(0)).isEmpty();
        assertThat(tokens.get(2)).isEqualTo(tokens.get(1));
        assertThat(tokens.get(3)).isEmpty();
    }

    private static Optional<Token> token(HordeRegistry registry, Object key) {
        try {
            return Optional.of(Self.token(registry, key));
        } catch (NoSuchElementException _) {
            return Optional.empty();
        }
    }

    @Test
    void aNameThatIsClaimedAgainAtOnceIsFoundEverywhere() {
        List<HordeRegistry> registries = registries(3);
        for (int i = 0; i < 30; i++) {
            Pid first = new Holder(herd.node(0)).pid;
            Pid second = new Holder(herd.node(0)).pid;
            registries.getFirst().register("x" + i, first, 1);
            if (i % 2 == 0) {
                Names.awaitHolder(registries, "x" + i, first);
            }

            registries.getFirst().unregister("x" + i, first);
            registries.getFirst().register("x" + i, second, 2);

            Names.awaitHolder(registries, "x" + i, second);
        }
    }

    @Test
    void theNamesOfALostNodeVanishAndComeBackWithIt() {
        List<HordeRegistry> registries = registries(3);
        Holder holder = new Holder(herd.node(0));
        for (int i = 0; i < 50; i++) {
            registries.get(0).register("n" + i, holder.pid, i);
        }
        eventually(() -> assertThat(registries).allMatch(registry -> registry.count() == 50));
        for (int flap = 0; flap < 3; flap++) {
            herd.cut(List.of(0), List.of(1, 2));
            eventually(() -> assertThat(registries.subList(1, 3)).allMatch(one -> one.count() == 0));
            assertThat(registries.get(0).count()).isEqualTo(50);
            herd.heal();
            eventually(() -> assertThat(registries).allMatch(registry -> registry.count() == 50));
        }
        assertThat(holder.signals()).isEmpty();
        herd.crash(0);
        eventually(() -> assertThat(registries.subList(1, 3)).allMatch(one -> one.count() == 0));
    }

    @Test
    void afterAPartitionOneOfTwoHoldersStaysAndTheOtherIsNotifiedOnce() {
        List<HordeRegistry> registries = registries(4);
        herd.cut(List.of(0, 1), List.of(2, 3));
        Names.awaitApart(herd);
        Holder left = new Holder(herd.node(0));
        Holder right = new Holder(herd.node(3));
        Registration.Registered leftClaim = granted(registries.get(1).register("x", left.pid, "left"));
        Registration.Registered rightClaim = granted(registries.get(2).register("x", right.pid, "right"));
        registries.get(1).register("only-left", left.pid, 1);
        registries.get(2).register("only-right", right.pid, 2);
        boolean leftWins = leftClaim.token().compareTo(rightClaim.token()) < 0;
        Holder winner = leftWins ? left : right;
        Holder loser = leftWins ? right : left;

        herd.heal();

        Names.awaitHolder(registries, "x", winner.pid);
        eventually(() ->
                assertThat(loser.signals()).containsExactly(new ExitReason.NameConflict(new Payload("x"), winner.pid)));
        Names.awaitHolder(registries, "only-left", left.pid);
        Names.awaitHolder(registries, "only-right", right.pid);

        loser.stop();

        eventually(() -> assertThat(registries).allMatch(registry -> registry.count() == 2));
        Names.awaitHolder(registries, "x", winner.pid);
        assertThat(loser.signals()).hasSize(1);
        assertThat(winner.signals()).isEmpty();
    }

    @Test
    void theEndOfAHolderOnOneSideDoesNotTakeTheNameFromTheOther() {
        List<HordeRegistry> registries = registries(3);
        herd.cut(List.of(0), List.of(1, 2));
        Names.awaitApart(herd);
        Holder staying = new Holder(herd.node(0));
        Holder passing = new Holder(herd.node(1));
        registries.get(0).register("x", staying.pid, 1);
        registries.get(1).register("x", passing.pid, 2);
        Names.awaitHolder(registries.subList(1, 3), "x", passing.pid);
        passing.stop();
        eventually(() -> assertThat(registries.subList(1, 3)).allMatch(one -> one.count() == 0));

        herd.heal();

        Names.awaitHolder(registries, "x", staying.pid);
        assertThat(staying.signals()).isEmpty();
    }

    @Test
    void theNamesOfLivingProcessesOutliveTheirServer() {
        herd = new Herd(2);
        List<HordeRegistry> registries = Names.inTrees(herd);
        Holder holder = new Holder(herd.node(0));
        Holder far = new Holder(herd.node(1));
        registries.get(0).register("x", holder.pid, 1);
        registries.get(1).register("far", far.pid, 2);
        Names.awaitHolder(registries, "far", far.pid);
        for (int i = 0; i < 3; i++) {
            Pid server = herd.node(0).whereis(Names.SERVER).orElseThrow();

            herd.node(0).exit(server, ExitReason.killed());

            eventually(() ->
                    assertThat(herd.node(0).whereis(Names.SERVER)).isPresent().isNotEqualTo(Optional.of(server)));
            Names.awaitHolder(registries, "x", holder.pid);
            Names.awaitHolder(registries, "far", far.pid);
            assertThat(registries.get(0).register("x", new Holder(herd.node(0)).pid, 3))
                    .isEqualTo(new Registration.Taken(holder.pid));
        }

        holder.stop();

        eventually(() -> assertThat(registries).allMatch(registry -> registry.count() == 1));
    }

    @Test
    void aProcessThatHasEndedIsRefused() {
        List<HordeRegistry> registries = registries(2);
        Holder holder = new Holder(herd.node(1));
        holder.stop();
        eventually(() -> assertThat(herd.isAlive(holder.pid)).isFalse());

        assertRefused(registries.get(0), holder.pid, ExitReason.NoProcess.class);
        assertRefused(registries.get(1), holder.pid, ExitReason.NoProcess.class);
        assertThat(registries).allMatch(registry -> registry.count() == 0);
        Pid alive = new Holder(herd.node(0)).pid;
        assertThat(registries.get(0).register("x", alive, 1)).isInstanceOf(Registration.Registered.class);
        Names.awaitHolder(registries, "x", alive);
    }

    @Test
    void aProcessOfALostNodeIsOutOfReach() {
        List<HordeRegistry> registries = registries(2);
        Pid far = new Holder(herd.node(1)).pid;
        herd.crash(1);
        herd.awaitAll();

        eventually(() -> assertRefused(registries.get(0), far, ExitReason.NoConnection.class));
    }

    private static void assertRefused(HordeRegistry registry, Pid pid, Class<? extends ExitReason> reason) {
        failsWith(reason, () -> registry.register("x", pid, 1));
    }

    private static Registration.Registered granted(Registration registration) {
        assertThat(registration).isInstanceOf(Registration.Registered.class);
        return (Registration.Registered) registration;
    }
}
