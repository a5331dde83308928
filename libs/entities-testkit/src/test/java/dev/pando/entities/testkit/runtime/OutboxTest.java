package dev.pando.entities.testkit.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.DeadLetter;
import dev.pando.entities.testkit.runtime.Journal.Send;
import dev.pando.sql.internal.entities.Operation;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

final class OutboxTest extends RuntimeFixture {

    @Test
    void messagesArriveOnceAndInOrderThroughLostAcknowledgementsLateCommitsAndACrash() {
        start();
        String receiver = owner(BOB);
        for (String text : numbers(30)) {
            switch (text) {
                case "5" -> cluster.database().loseAnswers(SECOND);
                case "15" -> cluster.database().commitLate(SECOND);
                case "25" -> cluster.nodes().crash(receiver);
                default -> {}
            }
            append(ADA, "sends", new Send(BOB, text));
        }

        drain();

        assertThat(read(BOB)).isEqualTo(numbers(30));
    }

    @Test
    void moreMessagesThanOneLoadReadsArriveInOrder() {
        start();
        List<String> texts = numbers(Operation.Load.ITEMS_MAX * 2 + 50);

        append(ADA, "sends", texts.stream().map(text -> new Send(BOB, text)).toArray(Journal.Extra[]::new));
        drain();

        assertThat(read(BOB)).isEqualTo(texts);
    }

    @Test
    void aMessageIsDeliveredWithoutWaitingForAPoll() {
        start();
        owner(BOB);

        for (String text : numbers(5)) {
            append(ADA, "sends", new Send(BOB, text));
            cluster.runFor(Duration.ofMillis(40));
            assertThat(world.runs(text)).isEqualTo(1);
        }
    }

    @Test
    void aCommittedMessageSurvivesTheCrashOfAllNodes() {
        start();
        world.slow.put("b", SECOND);
        append(ADA, "sends", new Send(BOB, "b"));

        crashAndRestartAll();
        drain();

        assertThat(read(BOB)).containsExactly("b");
    }

    @Test
    void anEntityCanSendToItself() {
        start();

        append(ADA, "first", new Send(ADA, "second"));
        drain();

        assertThat(read(ADA)).containsExactly("first", "second");
    }

    @Test
    void aFailedMessageIsRetriedBeforeLaterOnes() {
        start();
        world.failing.add("1");
        append(ADA, "sends", new Send(BOB, "0"), new Send(BOB, "1"), new Send(BOB, "2"));
        await(() -> world.runs("1") == 3);

        world.failing.clear();
        drain();

        assertThat(read(BOB)).isEqualTo(numbers(3));
    }

    @Test
    void aDeadLetterHoldsBackOnlyItsPairUntilItIsRetried() {
        start(builder -> builder.attempts(3));
        world.failing.add("bad");
        append(ADA, "sends", new Send(BOB, "bad"), new Send(BOB, "held"));
        DeadLetter dead = awaitDeadLetter();
        append(ADA, "sends", new Send(BOB, "held too"));
        append(new Journal("cy"), "sends", new Send(BOB, "other"));
        cluster.skip(HOUR);

        assertThat(dead)
                .extracting(DeadLetter::type, DeadLetter::entity, DeadLetter::name, DeadLetter::attempts)
                .containsExactly(DeadLetter.Type.MESSAGE, "Journal/bob", "Journal/ada", 3);
        assertThat(dead.error()).contains("bad fails");
        assertThat(world.runs("bad")).isEqualTo(3);
        assertThat(read(BOB)).containsExactly("other");

        world.failing.clear();
        cluster.runOn(
                "n1", pando -> assertThat(pando.retryDeadLetter(dead.number())).isTrue());
        drain();

        assertThat(read(BOB)).containsExactly("other", "bad", "held", "held too");
    }

    @Test
    void discardingADeadLetterReleasesTheMessagesBehindIt() {
        start(builder -> builder.attempts(1));
        world.failing.add("bad");
        append(ADA, "sends", new Send(BOB, "bad"), new Send(BOB, "held"));
        long number = awaitDeadLetter().number();

        cluster.runOn("n1", pando -> {
            assertThat(pando.discardDeadLetter(number)).isTrue();
            assertThat(pando.discardDeadLetter(number)).isFalse();
            assertThat(pando.retryDeadLetter(number)).isFalse();
        });
        drain();

        assertThat(read(BOB)).containsExactly("held");
    }

    @Test
    void aMessageBecomesADeadLetterAfter15AttemptsByDefault() {
        start();
        world.failing.add("bad");
        append(ADA, "sends", new Send(BOB, "bad"));

        for (int i = 0; i < 15; i++) {
            cluster.skip(Duration.ofMinutes(10));
        }

        assertThat(deadLetters()).extracting(DeadLetter::attempts).containsExactly(15);
        assertThat(world.runs("bad")).isEqualTo(15);
    }

    @Test
    void anOutageOfTheDatabaseUsesNoAttempt() {
        start(builder -> builder.attempts(1));
        world.slow.put("b", SECOND);
        append(ADA, "sends", new Send(BOB, "b"));
        await(() -> world.runs("b") == 1);

        cluster.database().fail(Duration.ofSeconds(30));
        drain();

        assertThat(read(BOB)).containsExactly("b");
    }
}
