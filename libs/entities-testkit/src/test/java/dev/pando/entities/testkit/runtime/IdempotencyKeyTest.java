package dev.pando.entities.testkit.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.EntityException.Reason;
import dev.pando.Pando;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class IdempotencyKeyTest extends RuntimeFixture {

    private int appendOnce(String key, Journal journal, String text) {
        return cluster.callOn(otherThan(), pando -> pando.callOnce(key, journal, Journal.append(text)));
    }

    @Test
    void concurrentCallsWithOneKeyTakeEffectOnce() {
        start();

        var calls = cluster.nodes().names().stream()
                .map(node -> spawn(node, pando -> pando.callOnce("key", ADA, Journal.append("a"))))
                .toList();

        assertThat(calls.stream().map(this::await)).containsExactly(1, 1, 1);
        assertThat(read(ADA)).containsExactly("a");
    }

    @Test
    void theFirstAnswerSurvivesAMove() {
        start();
        appendOnce("key", ADA, "a");
        append(ADA, "b");

        cluster.nodes().crash(owner(ADA));

        assertThat(appendOnce("key", ADA, "a")).isEqualTo(1);
        assertThat(read(ADA)).containsExactly("a", "b");
    }

    @Test
    void anErrorAdvisesARepetitionAfterAnUnknownOutcomeOnlyUnderTheSameKey() {
        start(builder -> builder.callTimeout(SECOND.multipliedBy(2)));
        world.slow.put("slow", SECOND.multipliedBy(3));

        assertThat(failure(() -> append(BOB, "slow"))).hasMessageContaining("could apply it twice");
        assertThat(failure(() -> appendOnce("key", ADA, "slow"))).hasMessageContaining("the same idempotency key");

        cluster.nodes().runFor(SECOND.multipliedBy(3));
        cluster.database().fail(HOUR);
        assertThat(failure(() -> appendOnce("key", ADA, "slow")))
                .hasMessageContaining("the same idempotency key")
                .hasMessageNotContaining("Nothing has changed");
    }

    @Test
    void aKeyBelongsToOneEntity() {
        start();
        appendOnce("key", ADA, "a");

        appendOnce("key", BOB, "b");

        assertThat(read(BOB)).containsExactly("b");
    }

    @Test
    void aKeyWithAnotherRequestIsRejected() {
        start();
        appendOnce("key", ADA, "a");

        assertThat(failure(() -> appendOnce("key", ADA, "b")).reason()).isEqualTo(Reason.REJECTED);
        assertThat(read(ADA)).containsExactly("a");
    }

    @Test
    void aFailedRequestDoesNotUseUpItsKey() {
        start();
        world.failing.add("a");
        assertThat(failure(() -> appendOnce("key", ADA, "a")).reason()).isEqualTo(Reason.FAILED);
        world.failing.clear();

        assertThat(appendOnce("key", ADA, "a")).isEqualTo(1);
    }

    @Test
    void aKeyExpiresAfter24HoursByDefault() {
        start();
        appendOnce("key", ADA, "a");

        cluster.skip(Duration.ofHours(24).minus(MINUTE));
        assertThat(appendOnce("key", ADA, "a")).isEqualTo(1);
        cluster.skip(MINUTE);
        assertThat(appendOnce("key", ADA, "a")).isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource({"database, 48", "database, -48", "nodes, 48", "nodes, -48"})
    void aClockThatIsWrongByDaysExpiresNoKey(String wrong, int hours) {
        start();
        Room room = new Room("lobby", false);
        Function<String, Integer> enterOnce =
                key -> cluster.callOn("n1", pando -> pando.callOnce(key, room, new Room.Enter()));
        List<String> machines = wrong.equals("nodes") ? cluster.nodes().names() : List.of(wrong);
        appendOnce("before", ADA, "a");
        var _ = enterOnce.apply("before");

        for (Duration skew : List.of(Duration.ofHours(hours), Duration.ZERO)) {
            machines.forEach(machine -> cluster.nodes().simulation().ahead(machine, skew));
            // The nodes purge once a minute.
            cluster.runFor(MINUTE.plus(SECOND));

            assertThat(appendOnce("before", ADA, "a")).isEqualTo(1);
            assertThat(appendOnce("during", ADA, "b")).isEqualTo(2);
            assertThat(enterOnce.apply("before")).isEqualTo(1);
            assertThat(enterOnce.apply("during")).isEqualTo(2);
        }
        assertThat(read(ADA)).containsExactly("a", "b");
    }

    @Test
    void aClockThatIsCorrectedBetweenHandlerAndCommitExpiresNoKey() {
        start();
        String owner = owner(ADA);
        cluster.nodes().simulation().ahead(owner, Duration.ofDays(-2));
        world.slow.put("busy", SECOND);
        world.code.put("corrects", () -> cluster.nodes().simulation().ahead(owner, Duration.ZERO));

        // The last two wait for the first, and so share a commit.
        List<Function<Pando, Integer>> calls = List.of(
                pando -> pando.call(ADA, Journal.append("busy")),
                pando -> pando.callOnce("key", ADA, Journal.append("a")),
                pando -> pando.call(ADA, Journal.append("corrects")));
        for (Function<Pando, Integer> call : calls) {
            var _ = spawn(owner, call);
            cluster.runFor(SECOND.dividedBy(4));
        }
        cluster.runFor(SECOND);

        assertThat(appendOnce("key", ADA, "a")).isEqualTo(2);
        assertThat(read(ADA)).containsExactly("busy", "a", "corrects");
    }

    @Test
    void theRetentionIsASetting() {
        start(builder -> builder.idempotencyRetention(MINUTE));
        appendOnce("key", ADA, "a");

        cluster.skip(MINUTE);

        assertThat(appendOnce("key", ADA, "a")).isEqualTo(2);
    }

    @Test
    void aRepeatAfterADeleteDoesNotRecreateTheEntity() {
        start();
        appendOnce("key", ADA, "a");
        cluster.runOn("n1", pando -> pando.delete(ADA));

        assertThat(appendOnce("key", ADA, "a")).isEqualTo(1);
        assertThat(read(ADA)).isEmpty();
    }
}
