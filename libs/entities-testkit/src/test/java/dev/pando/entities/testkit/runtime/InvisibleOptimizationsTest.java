package dev.pando.entities.testkit.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.Ask;
import dev.pando.Entity;
import dev.pando.core.StateStoreException;
import dev.pando.core.Step;
import dev.pando.sql.internal.entities.Operation;
import java.time.Instant;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Cases that the generated runs of `EntityModelTest` reach seldom or never.
@Tag("slow")
final class InvisibleOptimizationsTest extends RuntimeFixture {

    private static final Order ORDER = new Order(1);

    @Test
    void aStateTimeoutEndsWithItsStateAfterTheRowWasPurged() {
        start(builder -> builder.idleTimeout(SECOND));
        cluster.call(ORDER, new Order.Become(new Order.Open(0), true));
        cluster.runFor(SECOND.multipliedBy(5));
        cluster.tables().purge(Instant.MAX, Instant.MAX);
        assertThat(cluster.tables().rows()).isEmpty();

        cluster.call(ORDER, new Order.Become(new Order.Paid(), false));
        cluster.skip(HOUR);

        assertThat(cluster.call(ORDER, new Order.Look())).isEqualTo(new Order.Paid());
    }

    @Test
    void aOneWayRequestInDoubtOutlastsAnOutageOfHours() {
        start();
        String owner = owner(ADA);
        String sender = otherThan(owner);
        String other = otherThan(owner, sender);
        interceptor = (batch, transaction) -> {
            if (world.runs("b") == 0
                    && batch.stream()
                            .anyMatch(one -> one instanceof Operation.Commit commit
                                    && !commit.changes().timers().isEmpty())) {
                throw new StateStoreException("lost", true, null);
            }
            return transaction.apply(batch);
        };
        cluster.runOn(
                sender,
                pando -> pando.send(ADA, Journal.append("sent", new Journal.SetTimer("t", HOUR.multipliedBy(9), "t"))));
        await(() -> world.runs("sent") > 1);
        cluster.nodes().pause(sender, SECOND.multipliedBy(4));

        cluster.runOn(other, pando -> pando.call(ADA, Journal.append("a")));
        cluster.skip(HOUR.multipliedBy(2));
        cluster.runOn(owner, pando -> pando.call(ADA, Journal.append("b")));

        assertThat(cluster.<List<String>>callOn(sender, pando -> pando.call(ADA, new Journal.Read())))
                .containsExactly("a", "b", "sent");
    }

    /// Answers with its whole state.
    record Document() implements Entity<Document.Edit, String> {
        static final int SIZE = 100_000;

        record Edit(char letter) implements Ask<Document, String> {}

        @Override
        public String init() {
            return "";
        }

        @Override
        public Step<String> handle(Edit edit, String text) {
            String next = String.valueOf(edit.letter()).repeat(SIZE);
            World.here().run("edit");
            return Step.reply(edit, next, next);
        }
    }

    @Test
    void largeAnswersStayOutOfTheRowAndStillReachARetry() {
        start(UnaryOperator.identity(), Document.class);
        cluster.call(new Document(), new Document.Edit('-'));
        loseTheNextCommitsAnswer();

        var calls = "abcdefghijklmnopqrst"
                .chars()
                .mapToObj(letter -> spawn("n1", pando -> pando.call(new Document(), new Document.Edit((char) letter))))
                .toList();

        assertThat(calls.stream()
                        .map(this::await)
                        .map(text -> text.substring(Document.SIZE - 1))
                        .collect(Collectors.joining()))
                .isEqualTo("abcdefghijklmnopqrst");
        assertThat(cluster.tables()
                        .token(cluster.nodes().member("n1").app().runtime().shardOf(new Document())))
                .as("a commit was in doubt")
                .isGreaterThan(1);
        assertThat(cluster.tables().rows().values())
                .singleElement()
                .satisfies(row -> assertThat(row.header()).hasSizeLessThan(1000));
    }
}
