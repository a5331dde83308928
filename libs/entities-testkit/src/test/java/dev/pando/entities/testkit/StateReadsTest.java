package dev.pando.entities.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.Ask;
import dev.pando.Entity;
import dev.pando.InMemoryEntity;
import dev.pando.core.Step;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class StateReadsTest {

    private static final Note ADA = new Note("ada");

    record Note(String id) implements Entity<Note.Fill, String> {
        record Fill(int length, Duration delay) implements Ask<Note, Void> {}

        @Override
        public String init() {
            return "new";
        }

        @Override
        public Step<String> handle(Fill fill, String text) {
            if (fill.delay().isZero()) {
                return Step.reply(fill, "x".repeat(fill.length()));
            }
            effects().setTimer("fill", fill.delay(), fill(fill.length()));
            return Step.reply(fill, text);
        }
    }

    record Room(String id) implements InMemoryEntity<Room.Enter, Room.Guests> {
        record Guests(int count) {}

        record Enter() implements Ask<Room, Void> {}

        @Override
        public Guests init() {
            return new Guests(0);
        }

        @Override
        public Step<Guests> handle(Enter enter, Guests guests) {
            return Step.reply(enter, new Guests(guests.count() + 1));
        }
    }

    private final SimulatedEntities cluster = SimulatedEntities.start(1, 2, Note.class, Room.class);

    @AfterEach
    void close() {
        cluster.close();
    }

    private static Note.Fill fill(int length) {
        return new Note.Fill(length, Duration.ZERO);
    }

    @Test
    void aReadStoresNothingAndFollowsEarlierSends() {
        assertThat(cluster.state(ADA)).isEqualTo("new");
        assertThat(cluster.tables().rows()).isEmpty();

        cluster.runOn("n1", pando -> {
            pando.send(ADA, fill(2));
            assertThat(pando.state(ADA)).isEqualTo("xx");
        });
    }

    @Test
    void awaitStateEndsAtTheChangeOrAtItsTimeout() {
        cluster.call(ADA, new Note.Fill(1, Duration.ofSeconds(2)));

        cluster.runOn("n2", pando -> {
            long start = pando.node().host().clock().nanos();
            assertThat(pando.awaitState(ADA, "x"::equals, Duration.ofSeconds(1)))
                    .isEmpty();
            assertThat(pando.awaitState(ADA, "x"::equals, Duration.ofHours(1))).contains("x");
            assertThat(Duration.ofNanos(pando.node().host().clock().nanos() - start))
                    .isLessThan(Duration.ofMillis(2200));
        });
    }

    @Test
    void aStateMayBeLargerThanAnAnswerWhateverIdsLieBesideIt() {
        int large = 5 << 20;
        List.of("a", "ab", "abz", "ac0", "\uD7FFz").forEach(id -> cluster.call(new Note(id), fill(1)));
        for (String id : List.of("ac", "\uE000")) {
            cluster.call(new Note(id), fill(large));
            assertThat(cluster.state(new Note(id)).length()).isEqualTo(large);
        }
    }

    @Test
    void eachNodeReadsAnInMemoryState() {
        var room = new Room("hall");
        assertThat(cluster.state(room).count()).isZero();
        cluster.call(room, new Room.Enter());

        List.of("n1", "n2")
                .forEach(node -> cluster.runOn(
                        node, pando -> assertThat(pando.state(room).count()).isOne()));
    }
}
