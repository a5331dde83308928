package dev.pando.entities.testkit.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.DeadLetter;
import dev.pando.entities.testkit.runtime.Journal.Mail;
import dev.pando.entities.testkit.runtime.Journal.Publish;
import java.time.Duration;
import org.junit.jupiter.api.Test;

final class ActionsTest extends RuntimeFixture {

    @Test
    void anActionRunsOnceWithoutAFaultEvenIfItIsSlow() {
        start();
        world.slow.put("slow", Duration.ofSeconds(30));

        append(ADA, "a", new Mail("quick"), new Mail("slow"));
        append(ADA, "b", new Mail("quick"));
        append(BOB, "c", new Mail("quick"));
        drain();

        assertThat(world.mails).extracting(World.Mail::id).hasSize(4).doesNotHaveDuplicates();
    }

    @Test
    void theEntityDoesNotWaitForItsActions() {
        start();
        world.slow.put("slow", Duration.ofSeconds(30));

        append(ADA, "a", new Mail("slow"), new Mail("slow"));
        await(() -> world.mails.size() == 2);

        assertThat(append(ADA, "b")).isEqualTo(2);
        assertThat(cluster.tables().items()).hasSize(2);
    }

    @Test
    void aFailedActionIsRetriedUnderTheSameId() {
        start();
        world.failing.add("m");
        append(ADA, "a", new Mail("m"));
        await(() -> world.mails.size() == 3);

        world.failing.clear();
        drain();

        assertThat(world.mails).hasSize(4).containsOnly(world.mails.getFirst());
    }

    @Test
    void anActionOfACrashedNodeRunsAgainUnderTheSameId() {
        start();
        world.slow.put("m", SECOND);
        append(ADA, "a", new Mail("m"));
        await(() -> world.mails.size() == 1);

        crashAndRestartAll();
        drain();

        assertThat(world.mails).hasSize(2).containsOnly(world.mails.getFirst());
    }

    @Test
    void anActionThatTakesOverAMinuteRunsAgain() {
        start();
        world.slow.put("m", HOUR);
        append(ADA, "a", new Mail("m"));
        cluster.runFor(Duration.ofSeconds(59));
        assertThat(world.mails).hasSize(1);

        world.slow.clear();
        drain();

        assertThat(world.mails).hasSize(2);
    }

    @Test
    void anActionThatKeepsFailingBecomesADeadLetterUnderItsId() {
        start(builder -> builder.attempts(2));
        world.failing.add("m");

        append(ADA, "a", new Mail("m"));

        assertThat(awaitDeadLetter())
                .extracting(DeadLetter::type, DeadLetter::name)
                .containsExactly(DeadLetter.Type.ACTION, world.mails.getFirst().id());
        assertThat(world.mails).hasSize(2);
    }

    @Test
    void aHandlerThatRunsAgainPerformsItsActionUnderOneId() {
        start();
        cluster.database().commitLate(SECOND.multipliedBy(3));

        numbers(10).forEach(text -> append(ADA, "a", new Mail(text)));
        drain();

        assertThat(world.mails.stream().distinct().map(World.Mail::text))
                .containsExactlyInAnyOrderElementsOf(numbers(10));
    }

    @Test
    void afterCommitRunsBeforeTheAnswerAndInTheOrderOfTheCommits() {
        start();

        var calls = numbers(20).stream()
                .map(text -> spawn("n1", pando -> {
                    pando.call(ADA, Journal.append(text, new Publish("p" + text)));
                    return world.published.contains("p" + text);
                }))
                .toList();

        assertThat(calls.stream().map(this::await)).containsOnly(true);
        assertThat(world.published)
                .isEqualTo(read(ADA).stream().map(text -> "p" + text).toList());
    }

    @Test
    void afterCommitRunsAtMostOnceAndNeverForAChangeThatWasNotStored() {
        start();
        owner(ADA);
        cluster.database().commitLate(SECOND.multipliedBy(3));
        numbers(10).forEach(text -> append(ADA, "a", new Publish(text)));
        cluster.runFor(SECOND.multipliedBy(3));
        String owner = owner(ADA);

        cluster.database().fail(HOUR);
        var _ = spawn(owner, pando -> pando.call(ADA, Journal.append("lost", new Publish("never"))));
        cluster.runFor(Duration.ofSeconds(20));

        assertThat(world.runs("lost")).isPositive();
        assertThat(world.published).doesNotHaveDuplicates().isSubsetOf(numbers(10));
    }

    @Test
    void anExceptionInAfterCommitDoesNotFailTheCall() {
        start();
        world.failing.add("bad");

        assertThat(append(ADA, "a", new Publish("bad"), new Publish("good"))).isEqualTo(1);
        assertThat(world.published).containsExactly("good");
    }
}
