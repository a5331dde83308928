package dev.pando.entities.testkit.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.core.Self;
import dev.pando.entities.internal.turn.CarriedMessage;
import dev.pando.sql.internal.entities.Item;
import dev.pando.sql.internal.entities.Key;
import dev.pando.sql.internal.entities.Operation;
import dev.pando.sql.internal.entities.Result;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class CarriedMessageTest extends RuntimeFixture {

    @BeforeEach
    void startOneShard() {
        start(builder -> builder.shards(1));
        read(ADA);
        read(BOB);
    }

    @Test
    void aMessageOrAnOutcomeOnOneNodeNeedsNoReadOfTheInbox() {
        for (String text : numbers(10)) {
            append(ADA, "a", new Journal.Send(BOB, text));
            drain();
            append(BOB, "b", new Journal.Charge("c"));
            drain();
        }

        assertThat(read(BOB)).hasSize(30).containsSubsequence(numbers(10));
        // The poller meets a few in flight.
        assertThat(operations)
                .filteredOn(one -> one instanceof Operation.Load load && load.inbox())
                .hasSizeLessThan(5);
    }

    @Test
    void aLateCopyOfAHandledMessageIsDropped() {
        List<CarriedMessage> copies = new ArrayList<>();
        interceptor = (batch, transaction) -> {
            long start = Self.node().host().clock().nanos();
            List<Result> results = transaction.apply(batch);
            if (results.getLast() instanceof Result.Peeked(Map<Key, Item> messages)) {
                messages.forEach((receiver, message) -> copies.add(new CarriedMessage(receiver, message, start)));
            }
            return results;
        };
        append(ADA, "a", new Journal.Send(BOB, "once"));
        drain();

        deliver(copies.getFirst());
        // The shard then takes a new token.
        loseTheNextCommitsAnswer();
        append(ADA, "b");
        deliver(copies.getFirst());

        assertThat(read(BOB)).containsExactly("once");
    }

    private void deliver(CarriedMessage copy) {
        cluster.runOn(
                owner(BOB),
                pando -> Self.send(
                        pando.runtime()
                                .inspector()
                                .supervisors()
                                .getFirst()
                                .lookup("shard-0")
                                .orElseThrow(),
                        copy));
        cluster.runFor(SECOND);
    }
}
