package dev.pando.entities.testkit.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pando.EntityException;
import dev.pando.EntityException.Reason;
import dev.pando.core.Self;
import dev.pando.entities.testkit.runtime.Journal.Mail;
import dev.pando.entities.testkit.runtime.Journal.Publish;
import dev.pando.entities.testkit.runtime.Journal.Read;
import dev.pando.entities.testkit.runtime.Journal.Send;
import dev.pando.entities.testkit.runtime.Journal.SetTimer;
import dev.pando.entities.testkit.runtime.Journal.Visit;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class CallsTest extends RuntimeFixture {

    enum DatabaseFault {
        LOST_ACKNOWLEDGEMENTS,
        LATE_COMMITS,
        CRASH,
        HANG,
        READ_ONLY
    }

    @Test
    void everyNodeReachesTheSameEntity() {
        start();

        for (String node : cluster.nodes().names()) {
            cluster.runOn(node, pando -> pando.call(ADA, Journal.append(node)));
        }

        assertThat(read(ADA)).containsExactly("n1", "n2", "n3");
        assertThat(read(BOB)).isEmpty();
    }

    @Test
    void aConfirmedChangeSurvivesTheCrashOfAllNodes() {
        start();
        append(ADA, "a");

        crashAndRestartAll();

        assertThat(read(ADA)).containsExactly("a");
    }

    @Test
    void anEntityHandlesOneRequestAtATime() {
        start();
        world.slow.put("slow", SECOND);

        var calls = cluster.nodes().names().stream()
                .map(node -> spawn(node, pando -> pando.call(ADA, Journal.append("slow"))))
                .toList();

        assertThat(calls.stream().map(this::await)).containsExactlyInAnyOrder(1, 2, 3);
    }

    @ParameterizedTest
    @EnumSource
    @Tag("slow")
    void aCallThatReturnsTookEffectExactlyOnceDuring(DatabaseFault fault) {
        start();
        var database = cluster.database();
        for (String text : numbers(12)) {
            Duration time = Duration.ofMillis(1_500);
            switch (fault) {
                case LOST_ACKNOWLEDGEMENTS -> database.loseAnswers(time);
                case LATE_COMMITS -> database.commitLate(time);
                case CRASH -> cluster.nodes().simulation().after(Duration.ofMillis(3), () -> database.crash(time));
                case HANG -> database.hang(time);
                case READ_ONLY -> database.readOnly(time);
            }
            assertThat(append(ADA, text)).isEqualTo(Integer.parseInt(text) + 1);
        }

        cluster.runFor(SECOND.multipliedBy(5));
        crashAndRestartAll();

        assertThat(read(ADA)).isEqualTo(numbers(12));
    }

    @Test
    void aCallIsNotRepeatedWhenTheOwnerCrashesBetweenCommitAndAnswer() {
        start();
        String owner = owner(ADA);
        var call = spawn(otherThan(owner), pando -> pando.call(ADA, Journal.append("a")));
        await(() -> !cluster.tables().rows().isEmpty());

        cluster.nodes().crash(owner);

        assertThat(await(call)).isEqualTo(1);
        assertThat(read(ADA)).containsExactly("a");
    }

    @Test
    void aHandlerThatThrowsChangesNothingAndHasNoEffects() {
        start();
        world.failing.add("bad");
        append(ADA, "a");

        EntityException thrown = failure(() -> append(
                ADA,
                "bad",
                new Send(BOB, "sent"),
                new SetTimer("t", SECOND, "timer"),
                new Mail("m"),
                new Publish("p")));

        cluster.runFor(SECOND.multipliedBy(3));
        assertThat(thrown.reason()).isEqualTo(Reason.FAILED);
        assertThat(thrown).hasMessageContaining("bad fails");
        assertThat(world.runs("bad")).isEqualTo(1);
        assertThat(read(ADA)).containsExactly("a");
        assertThat(read(BOB)).isEmpty();
        assertThat(world.mails).isEmpty();
        assertThat(world.published).isEmpty();
    }

    @Test
    void anEntityKeepsAnsweringAfterManyExceptions() {
        start();
        world.failing.add("bad");

        for (int i = 0; i < 20; i++) {
            assertThat(failure(() -> append(ADA, "bad")).reason()).isEqualTo(Reason.FAILED);
        }

        assertThat(append(ADA, "a")).isEqualTo(1);
    }

    @Test
    void aCallThatTimesOutInItsHandlerHasAnUnknownOutcome() {
        start(builder -> builder.callTimeout(SECOND.multipliedBy(2)));
        world.slow.put("slow", SECOND.multipliedBy(3));
        owner(ADA);
        long begun = cluster.nodes().simulation().nanos();

        EntityException thrown = failure(() -> append(ADA, "slow"));

        assertThat(thrown.reason()).isEqualTo(Reason.UNKNOWN_OUTCOME);
        assertThat(Duration.ofNanos(cluster.nodes().simulation().nanos() - begun))
                .isBetween(Duration.ofMillis(1_900), Duration.ofMillis(2_100));
        assertThat(read(ADA)).containsExactly("slow");
    }

    @Test
    void aCallWithoutTheDatabaseIsUnavailableAndNeverTakesEffect() {
        start();
        cluster.database().fail(HOUR);

        EntityException thrown = failure(() -> append(ADA, "a"));

        assertThat(thrown.reason()).isEqualTo(Reason.UNAVAILABLE);
        cluster.database().heal();
        assertThat(read(ADA)).isEmpty();
    }

    @Test
    void aVoidRequestAnswersNullOnEveryNode() {
        start();

        for (String node : cluster.nodes().names()) {
            cluster.runOn(
                    node,
                    pando -> assertThat(pando.call(new Order(1), new Order.Become(new Order.Paid(), false)))
                            .isNull());
        }
    }

    @Test
    void callAsyncCompletesWithTheAnswerOrTheException() {
        start();
        world.failing.add("bad");

        var good = cluster.callOn("n1", pando -> pando.callAsync(ADA, Journal.append("a")));
        var bad = cluster.callOn("n1", pando -> pando.callAsync(BOB, Journal.append("bad")));

        assertThat(await(good)).isEqualTo(1);
        assertThatThrownBy(() -> await(bad)).hasCauseInstanceOf(EntityException.class);
    }

    @Test
    void oneWaySendsArriveOnceAndInOrderAcrossAFailoverAndBeforeALaterCall() {
        start();
        String owner = owner(ADA);
        cluster.database().loseAnswers(SECOND);
        cluster.nodes()
                .simulation()
                .after(Duration.ofMillis(100), () -> cluster.nodes().crash(owner));

        List<String> seen = cluster.callOn(otherThan(owner), pando -> {
            for (String text : numbers(200)) {
                pando.send(ADA, Journal.append(text));
                Self.sleep(Duration.ofMillis(1));
            }
            return pando.call(ADA, new Read());
        });

        assertThat(seen).isEqualTo(numbers(200));
    }

    @Test
    void oneWaySendsOutlastAnOutageThatIsLongerThanTheCallTimeout() {
        start();
        cluster.database().fail(MINUTE);

        cluster.runOn("n1", pando -> numbers(3).forEach(text -> pando.send(ADA, Journal.append(text))));
        cluster.runFor(MINUTE.plusSeconds(15));

        assertThat(read(ADA)).isEqualTo(numbers(3));
    }

    @Test
    void aOneWaySendThatFailsDoesNotBlockLaterOnes() {
        start();
        world.failing.add("bad");

        List<String> seen = cluster.callOn("n1", pando -> {
            pando.send(ADA, Journal.append("bad"));
            pando.send(ADA, Journal.append("a"));
            return pando.call(ADA, new Read());
        });

        assertThat(seen).containsExactly("a");
    }

    @Test
    void aHandlerCallsOtherEntities() {
        start();
        append(BOB, "b");

        assertThat(cluster.call(ADA, new Visit(List.of(new Journal("cy"), BOB))))
                .containsExactly("b");
    }

    @Test
    void aCallCycleFailsAtOnceAndLeavesItsEntitiesUsable() {
        start();
        long begun = cluster.nodes().simulation().nanos();

        assertThat(failure(() -> cluster.call(ADA, new Visit(List.of(ADA))))).hasMessageContaining("Journal/ada");
        assertThat(failure(() -> cluster.call(ADA, new Visit(List.of(BOB, ADA)))))
                .hasMessageContainingAll("Journal/ada", "Journal/bob");

        assertThat(append(ADA, "a") + append(BOB, "b")).isEqualTo(2);
        assertThat(Duration.ofNanos(cluster.nodes().simulation().nanos() - begun))
                .isLessThan(SECOND);
    }
}
