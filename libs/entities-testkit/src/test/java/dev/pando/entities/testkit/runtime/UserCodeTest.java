package dev.pando.entities.testkit.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.DeadLetter;
import dev.pando.EntityException;
import dev.pando.EntityException.Reason;
import dev.pando.core.ExitReason;
import dev.pando.core.Self;
import dev.pando.core.Task;
import dev.pando.entities.internal.base.Problems;
import dev.pando.entities.testkit.runtime.Journal.Mail;
import dev.pando.entities.testkit.runtime.Journal.Publish;
import dev.pando.entities.testkit.runtime.Journal.Send;
import dev.pando.entities.testkit.runtime.Journal.SetTimer;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Whatever a handler does, it fails only its own request.
@Tag("slow")
final class UserCodeTest extends RuntimeFixture {

    enum Misbehaviour {
        CHECKED_EXCEPTION(() -> throwUndeclared(new IOException("no"))),
        PLAIN_THROWABLE(() -> throwUndeclared(new Throwable("no"))),
        EXCEPTION_WITHOUT_A_READABLE_MESSAGE(() -> {
            throw new Unreadable();
        }),
        FAILED_TASK(() -> Task.async(() -> 1 / Integer.parseInt("0")).await()),
        EXIT(() -> Self.exit(ExitReason.normal())),
        KILL(() -> Self.exit(Self.pid(), ExitReason.killed())),
        TIMEOUT(() -> Self.receive(Object.class));

        @SuppressWarnings("ImmutableEnumChecker") // they have no state
        final Runnable code;

        Misbehaviour(Runnable code) {
            this.code = code;
        }
    }

    private static final class Unreadable extends RuntimeException {
        private static final long serialVersionUID = 1;

        @Override
        public String getMessage() {
            throw new IllegalStateException();
        }
    }

    @SuppressWarnings("unchecked") // as Kotlin and Lombok do
    private static <T extends Throwable> void throwUndeclared(Throwable thrown) throws T {
        throw (T) thrown;
    }

    /// Makes the requests queue up behind a slow one, so that they share a turn.
    private List<CompletableFuture<Integer>> queueUp(Journal.Append... requests) {
        world.slow.put("slow", SECOND);
        String node = owner(ADA);
        var _ = spawn(node, pando -> pando.call(ADA, Journal.append("slow")));
        List<CompletableFuture<Integer>> answers = new ArrayList<>();
        for (Journal.Append request : requests) {
            cluster.runFor(Duration.ofMillis(50));
            answers.add(spawn(node, pando -> pando.call(ADA, request)));
        }
        return answers;
    }

    @ParameterizedTest
    @EnumSource
    void aHandlerFailsOnlyItsOwnCall(Misbehaviour bug) {
        start(builder -> builder.handlerTimeout(SECOND.multipliedBy(2)));
        world.code.put("bad", bug.code);

        var answers = queueUp(Journal.append("a"), Journal.append("bad"), Journal.append("b"));

        assertThat(await(answers.get(0))).isEqualTo(2);
        assertThat(await(answers.get(2))).isEqualTo(3);
        assertThat(((EntityException) answers.get(1).exceptionNow()).reason()).isEqualTo(Reason.FAILED);
        assertThat(List.of(world.runs("a"), world.runs("bad"), world.runs("b"))).containsOnly(1);
    }

    @ParameterizedTest
    @EnumSource
    void eachCallerGetsItsOwnAnswerAfterFailedAfterCommitCode(Misbehaviour bug) {
        start(builder -> builder.handlerTimeout(SECOND.multipliedBy(2)));
        world.code.put("bad", bug.code);

        var answers = queueUp(
                Journal.append("a", new Publish("bad")), Journal.append("b", new Publish("good")), Journal.append("c"));

        assertThat(answers.stream().map(this::await)).containsExactly(2, 3, 4);
        assertThat(world.published).containsExactly("good");
    }

    @ParameterizedTest
    @EnumSource
    void everyFailureOfAMessageOrActionCountsAsAnAttempt(Misbehaviour bug) {
        start(builder -> builder.handlerTimeout(SECOND).attempts(2));
        world.code.put("bad", bug.code);

        append(ADA, "sends", new Send(BOB, "bad"), new Mail("bad"));
        append(new Journal("cy"), "sends", new Send(BOB, "good"));
        if (bug == Misbehaviour.TIMEOUT) {
            cluster.runFor(MINUTE);
        }
        await(() -> cluster.tables().deadLetters(0, 10).size() == 2);

        assertThat(deadLetters()).extracting(DeadLetter::attempts).containsExactly(2, 2);
        assertThat(read(BOB)).containsExactly("good");
    }

    @Test
    void aTaskThatFailsAfterItsHandlerHasReturnedFailsNoLaterRequest() {
        start();
        world.code.put("a", () -> {
            var _ = Task.async(() -> {
                Self.sleep(SECOND.dividedBy(2));
                throw new IOException("late");
            });
        });

        var answers = queueUp(Journal.append("a"), Journal.append("slow"));

        assertThat(answers.stream().map(this::await)).containsExactly(2, 3);
    }

    @Test
    void aTimerOfTheHandlersProcessFailsTheRequestAndNamesTheRemedy() {
        start();
        world.code.put("a", () -> {
            var _ = Self.sendAfter(SECOND, Journal.append("lost"));
        });

        assertThat(failure(() -> append(ADA, "a"))).hasMessageContainingAll("Self.sendAfter", "effects().setTimer");
    }

    @Test
    void aHandlerMayUseItsProcessesTimersForItself() {
        start();
        world.code.put("a", () -> {
            var _ = Self.sendAfter(SECOND, "done");
            var _ = Self.sendAfter(MINUTE, "timeout");
            Self.receive(String.class);
        });

        assertThat(append(ADA, "a")).isEqualTo(1);
    }

    @Test
    void aHungHandlerIsReportedUntilADeletionEndsIt() {
        start();
        world.slow.put("hangs", HOUR);
        append(ADA, "a", new SetTimer("t", Duration.ZERO, "hangs"), new SetTimer("u", Duration.ZERO, "hangs"));
        await(() -> !problems(Problems.Type.HUNG).isEmpty());
        assertThat(problems(Problems.Type.HUNG)).singleElement().asString().contains("Journal/ada", "Append");

        assertThat(cluster.<Boolean>callOn("n1", pando -> pando.delete(ADA))).isTrue();

        assertThat(problems(Problems.Type.HUNG)).isEmpty();
        assertThat(cluster.tables().items()).isEmpty();
        assertThat(read(ADA)).isEmpty();
    }

    @Test
    void aDeletionOvertakesOneWayRequestsOnlyIfTheyWaitForAHungHandler() {
        start();
        world.slow.put("slow", SECOND.multipliedBy(3));
        world.slow.put("hangs", HOUR);
        for (String first : List.of("slow", "hangs")) {
            cluster.runOn("n1", pando -> {
                pando.send(ADA, Journal.append(first));
                Self.sleep(SECOND);
                pando.send(ADA, Journal.append("later"));
                pando.delete(ADA);
                assertThat(pando.call(ADA, new Journal.Read()))
                        .isEqualTo(first.equals("slow") ? List.of() : List.of("later"));
            });
        }
    }

    @Test
    void aDeletionMakesAHungMessageADeadLetter() {
        start();
        world.slow.put("hangs", HOUR);
        append(ADA, "sends", new Journal.Send(BOB, "hangs"));
        await(() -> !problems(Problems.Type.HUNG).isEmpty());

        cluster.runOn("n1", pando -> pando.delete(BOB));
        cluster.runFor(SECOND.multipliedBy(5));

        assertThat(read(BOB)).isEmpty();
        assertThat(world.runs("hangs")).isEqualTo(1);
        cluster.runOn("n1", pando -> assertThat(pando.deadLetters(0, 10)).hasSize(1));
    }

    @Test
    void anExceptionWithAnUnpairedSurrogateReachesACallerOnAnotherNode() {
        start();
        world.code.put("bad", () -> {
            throw new IllegalArgumentException("no such name: \ud83d");
        });

        EntityException failure =
                cluster.callOn(otherThan(owner(ADA)), pando -> failure(() -> pando.call(ADA, Journal.append("bad"))));

        assertThat(failure.reason()).isEqualTo(Reason.FAILED);
        assertThat(failure).hasMessageContaining("no such name");
        assertThat(failure).cause().as("the stack").hasMessageContaining("no such name");
    }
}
