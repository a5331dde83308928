package dev.pando.entities.testkit.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.DeadLetter;
import dev.pando.entities.testkit.runtime.Journal.CancelTimer;
import dev.pando.entities.testkit.runtime.Journal.SetTimer;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import org.junit.jupiter.api.Test;

final class TimersTest extends RuntimeFixture {

    private static final Order ORDER = new Order(1);

    @Test
    void aTimerFiresOnceAndOnTime() {
        start();
        append(ADA, "sets", new SetTimer("t", SECOND.multipliedBy(5), "fired"));

        cluster.runFor(Duration.ofMillis(4_900));
        assertThat(world.runs("fired")).isZero();
        cluster.runFor(Duration.ofMillis(600));
        assertThat(world.runs("fired")).isEqualTo(1);
        cluster.skip(HOUR);
        assertThat(read(ADA)).containsExactly("sets", "fired");
    }

    @Test
    void aTimerWakesItsEntityAfterAllNodesHaveRestarted() {
        start();
        append(ADA, "sets", new SetTimer("t", Duration.ofDays(30), "fired"));
        crashAndRestartAll();

        cluster.skip(Duration.ofDays(30));

        assertThat(world.runs("fired")).isEqualTo(1);
    }

    @Test
    void timersFireInTheOrderOfTheirDueTimes() {
        start();
        append(ADA, "sets", new SetTimer("a", HOUR, "late"), new SetTimer("b", MINUTE, "early"));

        cluster.skip(HOUR);

        assertThat(read(ADA)).containsExactly("sets", "early", "late");
    }

    @Test
    void aCancelledTimerNeverArrivesEvenIfItIsDue() {
        start();
        world.slow.put("cancels", SECOND.multipliedBy(3));
        append(ADA, "sets", new SetTimer("t", SECOND, "fired"));

        append(ADA, "cancels", new CancelTimer("t"));
        cluster.skip(HOUR);

        assertThat(read(ADA)).containsExactly("sets", "cancels");
    }

    @Test
    void aReplacedTimerNeverArrivesEvenIfItIsDue() {
        start();
        world.slow.put("replaces", SECOND.multipliedBy(3));
        append(ADA, "sets", new SetTimer("t", SECOND, "old"));

        append(ADA, "replaces", new SetTimer("t", MINUTE, "new"));
        cluster.skip(HOUR);

        assertThat(read(ADA)).containsExactly("sets", "replaces", "new");
    }

    @Test
    void aDelayOfForeverIsValidAndNeverEnds() {
        start();

        append(ADA, "sets", new SetTimer("t", ChronoUnit.FOREVER.getDuration(), "fired"));
        cluster.skip(HOUR);

        assertThat(read(ADA)).containsExactly("sets");
    }

    @Test
    void theLastEffectOnATimerWins() {
        start();

        append(
                ADA,
                "sets",
                new SetTimer("a", SECOND, "cancelled"),
                new CancelTimer("a"),
                new CancelTimer("b"),
                new SetTimer("b", SECOND, "kept"));
        drain();

        assertThat(read(ADA)).containsExactly("sets", "kept");
    }

    @Test
    void aTimerThatKeepsFailingBecomesADeadLetter() {
        start(builder -> builder.attempts(2));
        world.failing.add("bad");

        append(ADA, "sets", new SetTimer("t", SECOND, "bad"));

        assertThat(awaitDeadLetter())
                .extracting(DeadLetter::type, DeadLetter::name, DeadLetter::attempts)
                .containsExactly(DeadLetter.Type.TIMER, "t", 2);
    }

    @Test
    void aStateTimeoutOutlivesChangesWithinTheClassOfTheState() {
        start();
        cluster.call(ORDER, new Order.Become(new Order.Open(1), true));
        cluster.call(ORDER, new Order.Become(new Order.Open(2), false));

        cluster.skip(Order.PAYMENT_TIMEOUT);

        assertThat(cluster.call(ORDER, new Order.Look())).isEqualTo(new Order.Expired());
    }

    @Test
    void aStateTimeoutEndsWithTheClassOfTheStateAlsoAfterAMove() {
        start();
        cluster.call(ORDER, new Order.Become(new Order.Open(1), true));
        crashAndRestartAll();
        cluster.call(ORDER, new Order.Become(new Order.Paid(), false));
        cluster.call(ORDER, new Order.Become(new Order.Open(2), false));

        cluster.skip(Order.PAYMENT_TIMEOUT);

        assertThat(cluster.call(ORDER, new Order.Look())).isEqualTo(new Order.Open(2));
    }

    @Test
    void aStateTimeoutBelongsToTheStateThatItsHandlerReturns() {
        start();
        cluster.call(ORDER, new Order.Become(new Order.Paid(), true));

        cluster.skip(Order.PAYMENT_TIMEOUT);

        assertThat(cluster.call(ORDER, new Order.Look())).isEqualTo(new Order.Expired());
    }
}
