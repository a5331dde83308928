package dev.pando.entities.testkit.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.entities.testkit.runtime.Journal.AppendAndStop;
import dev.pando.entities.testkit.runtime.Journal.Delete;
import dev.pando.entities.testkit.runtime.Journal.Increment;
import dev.pando.entities.testkit.runtime.Journal.Mail;
import dev.pando.entities.testkit.runtime.Journal.Peek;
import dev.pando.entities.testkit.runtime.Journal.Send;
import dev.pando.entities.testkit.runtime.Journal.SetTimer;
import dev.pando.sql.internal.entities.Operation;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
final class LifecycleTest extends RuntimeFixture {

    private static final Room ROOM = new Room("lobby", false);
    private static final Room CACHE = new Room("prices", true);

    private List<Journal> ids() {
        return cluster.callOn("n1", pando -> pando.ids(Journal.class).toList());
    }

    private boolean delete(Journal journal) {
        return cluster.callOn("n1", pando -> pando.delete(journal));
    }

    private int enter(Room room) {
        return cluster.call(room, new Room.Enter());
    }

    @Test
    void readingStoresNothing() {
        start();

        assertThat(read(ADA)).isEmpty();

        assertThat(operations).noneMatch(Operation.Commit.class::isInstance);
        assertThat(ids()).isEmpty();
    }

    @Test
    void idsListsTheEntitiesWithAStateInPages() {
        start();
        List.of(new Journal("cy"), ADA, BOB).forEach(journal -> append(journal, "a"));
        cluster.call(new Order(1), new Order.Become(new Order.Paid(), false));

        assertThat(ids()).containsExactly(ADA, BOB, new Journal("cy"));
        cluster.runOn(
                "n2",
                pando -> assertThat(pando.ids(Journal.class, Optional.of(ADA), 1))
                        .containsExactly(BOB));
    }

    @Test
    void deleteRemovesTheStateAndTheTimers() {
        start();
        append(ADA, "a", new SetTimer("t", MINUTE, "fired"));

        assertThat(delete(ADA)).isTrue();
        assertThat(delete(ADA)).isFalse();

        cluster.skip(HOUR);
        assertThat(ids()).isEmpty();
        assertThat(append(ADA, "new")).isEqualTo(1);
    }

    @Test
    void anEntityThatDeletesItselfStillSendsItsMessagesAndActions() {
        start();
        append(ADA, "a", new SetTimer("t", SECOND, "fired"));

        append(ADA, "last", new Send(BOB, "bye"), new Delete(), new Mail("m"));
        drain();

        assertThat(ids()).containsExactly(BOB);
        assertThat(read(ADA)).isEmpty();
        assertThat(world.mails).hasSize(1);
    }

    @Test
    void aRetryDoesNotRepeatARequestThatDeletedItsEntity() {
        start();
        append(ADA, "a");
        String owner = owner(ADA);
        var call = spawn(
                otherThan(owner), pando -> pando.call(ADA, Journal.append("last", new Delete(), new Send(BOB, "b"))));
        await(() -> !cluster.tables().items().isEmpty());

        cluster.nodes().crash(owner);

        assertThat(await(call)).isEqualTo(2);
        drain();
        assertThat(read(BOB)).containsExactly("b");
    }

    @Test
    void anIdleEntityLeavesMemoryAndReadsItsStateAgain() {
        start(builder -> builder.idleTimeout(Duration.ofSeconds(10)));
        append(ADA, "a");
        for (int i = 0; i < 3; i++) {
            cluster.runFor(Duration.ofSeconds(8));
            read(ADA);
        }
        assertThat(activations("ada")).isEqualTo(1);

        cluster.runFor(Duration.ofSeconds(25));

        assertThat(read(ADA)).containsExactly("a");
        assertThat(activations("ada")).isEqualTo(2);
    }

    @Test
    void theLeastRecentlyUsedEntitiesLeaveWhenMemoryIsShort() {
        start(builder -> builder.cacheBytes(100_000));
        String large = "x".repeat(5_000);

        for (Journal journal : journals(150)) {
            append(journal, large);
            read(ADA);
            cluster.runFor(Duration.ofMillis(100));
        }

        assertThat(read(new Journal("0"))).containsExactly(large);
        assertThat(activations("0")).isEqualTo(2);
        assertThat(activations("ada")).isEqualTo(1);
    }

    @Test
    void stopStoresTheStateAndRemovesTheEntityFromMemory() {
        start();

        assertThat(cluster.call(ADA, new AppendAndStop("a"))).isEqualTo(1);

        assertThat(read(ADA)).containsExactly("a");
        assertThat(activations("ada")).isEqualTo(2);
    }

    @Test
    void aRequestThatAllowsAStaleAnswerNeedsNoDatabase() {
        start();
        append(ADA, "a");
        operations.clear();

        assertThat(cluster.call(ADA, new Peek())).containsExactly("a");

        assertThat(operations).isEmpty();
    }

    @Test
    void anInMemoryEntityStoresNothing() {
        start();
        enter(ROOM);
        operations.clear();

        assertThat(enter(ROOM)).isEqualTo(2);

        assertThat(operations).isEmpty();
        assertThat(cluster.tables().rows()).isEmpty();
    }

    @Test
    void anInMemoryEntityAnswersWithoutTheDatabase() {
        start();
        enter(ROOM);

        cluster.database().fail(HOUR);
        cluster.runFor(Duration.ofSeconds(30));

        assertThat(enter(ROOM)).isEqualTo(2);
    }

    @Test
    void anInMemoryEntityStartsEmptyAfterItsNodeHasCrashed() {
        start();
        enter(ROOM);

        crashAndRestartAll();

        assertThat(enter(ROOM)).isEqualTo(1);
    }

    @Test
    void anInMemoryEntityIsEvictedOnlyIfItIsACache() {
        start(builder -> builder.idleTimeout(SECOND));
        enter(ROOM);
        enter(CACHE);

        cluster.runFor(Room.IDLE_TIMEOUT.minusSeconds(2));
        assertThat(enter(CACHE)).isEqualTo(2);
        cluster.runFor(Room.IDLE_TIMEOUT.multipliedBy(2));

        assertThat(enter(CACHE)).isEqualTo(1);
        assertThat(enter(ROOM)).isEqualTo(2);
    }

    @Test
    void aShortageOfMemoryKeepsTheStateOfAnInMemoryEntity() {
        start(builder -> builder.cacheBytes(1));
        enter(ROOM);

        journals(30).forEach(journal -> append(journal, "a"));
        cluster.runFor(SECOND.multipliedBy(5));

        assertThat(enter(ROOM)).isEqualTo(2);
    }

    @Test
    void aMessageReachesAnInMemoryEntity() {
        start();

        append(ADA, "sends", new Increment(ROOM));
        drain();

        assertThat(enter(ROOM)).isEqualTo(2);
    }
}
