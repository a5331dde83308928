package dev.pando.entities.testkit.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.entities.internal.base.Problems;
import dev.pando.entities.testkit.runtime.Journal.Send;
import dev.pando.entities.testkit.runtime.Journal.SetTimer;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A message that was stored before a timer was due is handled first, unless it keeps failing.
@Tag("slow")
final class InboxOrderTest extends RuntimeFixture {

    /// Bob is busy while the messages are stored, and until after his timer is due.
    private void storeBeforeTheTimer(List<String> messages) {
        world.slow.put("busy", SECOND.multipliedBy(5));
        append(BOB, "placed", new SetTimer("expiry", SECOND.multipliedBy(2), "expired"));
        cluster.runOn("n1", pando -> pando.send(BOB, Journal.append("busy")));
        await(() -> world.runs("busy") == 1);
        append(ADA, "pays", messages.stream().map(text -> new Send(BOB, text)).toArray(Journal.Extra[]::new));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 100, 250})
    void aTimerWaitsForAllEarlierMessages(int count) {
        start();
        storeBeforeTheTimer(numbers(count));
        drain();

        assertThat(read(BOB)).hasSize(count + 3).endsWith("expired");
    }

    @Test
    void aFailoverKeepsTheOrder() {
        start();
        storeBeforeTheTimer(List.of("paid"));
        crashAndRestartAll();
        drain();

        assertThat(read(BOB)).containsExactly("placed", "paid", "expired");
    }

    @Test
    void aTimerWaitsForTheFirstRetriesOfAMessageAndForTheMessagesBehindIt() {
        start(builder -> builder.cacheBytes(0));
        world.failing.add("paid");
        world.code.put("paid", () -> world.failing.removeIf(_ -> world.runs("paid") == 3));
        storeBeforeTheTimer(List.of("paid", "thanks"));
        drain();

        assertThat(read(BOB)).containsExactly("placed", "busy", "paid", "thanks", "expired");
    }

    @Test
    void aMessageThatKeepsFailingHoldsBackNoTimerAndIsReported() {
        start();
        world.failing.add("paid");
        storeBeforeTheTimer(List.of("paid"));

        assertThat(timeOf(() -> await(() -> world.runs("expired") == 1))).isLessThan(SECOND.multipliedBy(7));
        assertThat(problems(Problems.Type.FAILING)).singleElement().asString().contains("Journal/bob", "Journal/ada");

        world.failing.clear();
        drain();
        assertThat(problems(Problems.Type.FAILING)).isEmpty();
    }

    @Test
    void aTimerComesBeforeAMessageThatWasStoredAfterItWasDue() {
        start();
        storeBeforeTheTimer(List.of("early"));
        cluster.runFor(SECOND.multipliedBy(3));
        append(ADA, "pays", new Send(BOB, "late"));
        drain();

        assertThat(read(BOB)).endsWith("early", "expired", "late");
    }

    @Test
    void aTimerThatIsSetInThePastDoesNotOvertakeWaitingMessages() {
        start();
        world.slow.put("busy", SECOND);
        var past = new SetTimer("t", HOUR.negated(), "timer");
        cluster.runOn("n1", pando -> pando.send(BOB, Journal.append("busy", past)));
        await(() -> world.runs("busy") == 1);
        append(ADA, "sends", new Send(BOB, "message"));
        drain();

        assertThat(read(BOB)).containsExactly("busy", "message", "timer");
    }

    @Test
    void aRepeatingTimerCatchesUpBeforeALaterTimer() {
        start();
        world.slow.put("busy", SECOND.multipliedBy(5));
        world.code.put(
                "bill 1", () -> BOB.effects().setTimer("bill", SECOND.multipliedBy(-3), Journal.append("bill 2")));
        append(
                BOB,
                "subscribed",
                new SetTimer("bill", SECOND, "bill 1"),
                new SetTimer("end", SECOND.multipliedBy(4), "end"));
        append(BOB, "busy");
        drain();

        assertThat(read(BOB)).containsExactly("subscribed", "busy", "bill 1", "bill 2", "end");
    }
}
