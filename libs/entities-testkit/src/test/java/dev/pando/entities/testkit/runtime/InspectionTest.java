package dev.pando.entities.testkit.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.pando.EntityException.Reason;
import dev.pando.Inspection;
import dev.pando.Inspection.Item;
import dev.pando.Inspection.Status;
import dev.pando.Pando;
import dev.pando.core.Self;
import dev.pando.entities.internal.admin.Support;
import dev.pando.entities.internal.base.RecentRequests.Figures;
import dev.pando.entities.internal.inspect.DeadLetterCauses.Group;
import dev.pando.sql.internal.entities.Changes;
import dev.pando.sql.internal.entities.EntityStore.Holder;
import dev.pando.sql.internal.entities.Key;
import dev.pando.sql.internal.entities.Operation;
import dev.pando.sql.internal.entities.Row;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
final class InspectionTest extends RuntimeFixture {

    private Inspection inspect(Journal journal) {
        return cluster.callOn(otherThan(), pando -> pando.inspect(journal));
    }

    private <T> T support(String node, Function<Support, T> question) {
        return cluster.callOn(node, pando -> question.apply(pando.runtime().support()));
    }

    @Test
    void anEntityThatWasNeverCalledIsEmptyAndStaysInactive() {
        start();

        assertThat(inspect(ADA))
                .isEqualTo(new Inspection(
                        "Journal/ada",
                        Optional.empty(),
                        0,
                        Optional.empty(),
                        true,
                        Optional.empty(),
                        List.of(),
                        false,
                        List.of()));
        assertThat(activations("ada")).isZero();
    }

    @Test
    @Tag("quick")
    void eachItemSaysWhatItWaitsFor() {
        start(builder -> builder.attempts(1)
                .job(Journal.Charge.class, options -> options.attempts(9).backOff(HOUR, HOUR)));
        world.failing.addAll(List.of("poison", "declined"));
        world.slow.put("mail", HOUR);
        append(BOB, "b", new Journal.Send(ADA, "poison"), new Journal.Send(ADA, "behind"));
        long dead = awaitDeadLetter().number();
        append(
                ADA,
                "a",
                new Journal.SetTimer("remind", HOUR, "t"),
                new Journal.Charge("declined"),
                new Journal.Mail("mail"));
        cluster.runFor(SECOND);

        Inspection found = inspect(ADA);

        assertThat(found.state()).contains("[\"a\"]");
        assertThat(found.stateBytes()).isPositive();
        assertThat(found.holder()).contains(owner(ADA) + "@localhost");
        assertThat(found.items())
                .extracting(Item::type, Item::content, Item::status, Item::attempts, Item::heldBackBy)
                .containsExactly(
                        tuple(Inspection.Type.MESSAGE, "Journal$Append", Status.DEAD, 1, Optional.empty()),
                        tuple(Inspection.Type.MESSAGE, "Journal$Append", Status.HELD_BACK, 0, Optional.of(dead)),
                        tuple(Inspection.Type.TIMER, "Journal$Append", Status.SCHEDULED, 0, Optional.empty()),
                        tuple(Inspection.Type.JOB, "Journal$Charge", Status.RETRYING, 1, Optional.empty()),
                        tuple(Inspection.Type.ACTION, "Journal$Mail", Status.RUNNING, 0, Optional.empty()));
        assertThat(found.items().getFirst().number()).isEqualTo(dead);
        assertThat(found.items().get(1).json()).contains("{\"@type\":\"Append\",\"text\":\"behind\",\"extras\":[]}");
        assertThat(found.items().get(3).error().orElseThrow()).contains("declined fails");
        assertThat(found.items().get(3).nextAttempt()).isPresent();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aHungHandlerShowsItsStackAndAnOperatorEndsItWithoutLosingTheState(boolean connected) {
        start();
        append(ADA, "a");
        String other = otherThan(owner(ADA));
        if (!connected) {
            cluster.nodes().names().forEach(node -> cluster.nodes().partition(List.of(node)));
            cluster.runFor(SECOND.multipliedBy(10));
        }
        world.slow.put("hangs", Duration.ofDays(1));
        append(BOB, "b", new Journal.Send(ADA, "hangs"));
        await(() -> world.runs("hangs") == 1);

        assertThat(support(other, support -> support.inspect("Journal", "ada", true))
                        .handler())
                .hasValueSatisfying(young -> assertThat(young.hung()).isFalse());
        cluster.runFor(SECOND.multipliedBy(11));
        Inspection hung = cluster.callOn(other, pando -> pando.inspect(ADA));
        assertThat(hung.handler().orElseThrow().stack()).contains("Journal.handle");
        assertThat(hung.items())
                .extracting(Item::status, Item::reason)
                .containsExactly(tuple(Status.RUNNING, "hangs in its handler"));

        var _ = support(other, support -> support.inspect("Journal", "ada", true));

        assertThat(awaitDeadLetter().error()).contains("an operator has ended it");
        assertThat(read(ADA)).containsExactly("a");
    }

    @Test
    void aPausedHolderIsNamedAsOneThatDoesNotAnswer() {
        start();
        append(ADA, "a");
        String owner = owner(ADA);
        cluster.nodes().pause(owner, SECOND.multipliedBy(4));

        Inspection found = cluster.callOn(otherThan(owner), pando -> pando.inspect(ADA));

        assertThat(found.holderAnswers()).isFalse();
        assertThat(found.state()).isPresent();
    }

    record Former(String name, long cents) {}

    @Test
    void aStateThatThisBuildCannotReadIsShown() {
        start(builder -> builder, Journal.class, Former.class);
        read(ADA);
        int shard = cluster.callOn("n1", pando -> pando.runtime().shardOf(ADA));
        byte[] state = cluster.callOn("n1", _ -> Self.node().encode(new Former("Ada", 5)));
        var changes = new Changes(
                Optional.of(new Row(state, new byte[0])),
                List.of(),
                false,
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of());
        cluster.tables()
                .execute(
                        new Holder(1, "test"),
                        Instant.EPOCH,
                        List.of(new Operation.Commit(
                                new Key(shard, "Journal", "ada"),
                                cluster.tables().token(shard),
                                changes)));
        crashAndRestartAll();

        assertThat(failure(() -> read(ADA)).reason()).isEqualTo(Reason.FAILED);
        assertThat(inspect(ADA).state()).contains("{\"@type\":\"Former\",\"name\":\"Ada\",\"cents\":5}");
    }

    @Test
    void aTypedIdNeedsNoEscapesAndAStoredOneWorksToo() {
        start();
        append(new Journal("50%/a"), "a");

        for (String id : List.of("50%/a", "50%0025%002fa")) {
            assertThat(support("n1", support -> support.inspect("Journal", id, false))
                            .state())
                    .isPresent();
        }
        assertThat(support("n1", support -> support.inspect("Unknown", "\0", false))
                        .state())
                .isEmpty();
    }

    @Test
    void deadLettersThatDifferOnlyInValuesAreOneCauseAndAreRetriedTogether() {
        start(builder -> builder.attempts(1));
        List<String> texts =
                List.of("order 17 of ada@example.org", "order 4711 of bob@example.org", "HTTP 503", "HTTP 404");
        world.failing.addAll(texts);
        texts.forEach(text -> append(BOB, "b", new Journal.Send(new Journal("for " + text.length() + text), text)));
        await(() -> cluster.tables().deadLetters(0, 9).size() == texts.size());
        world.failing.clear();

        List<Group> groups = support("n1", Support::backlog).deadLetters();

        assertThat(groups)
                .extracting(
                        group -> group.cause().error().replace("java.lang.IllegalStateException: ", ""), Group::count)
                .containsExactlyInAnyOrder(
                        tuple("order … of … fails", 2), tuple("HTTP 503 fails", 1), tuple("HTTP 404 fails", 1));
        assertThat(support("n2", support -> support.retry(groups.getFirst().cause()))
                        .count())
                .isEqualTo(2);
        await(() -> cluster.tables().items().size() == 2);
        assertThat(deadLetters()).allMatch(letter -> letter.error().contains("HTTP"));
    }

    @Test
    void theRequestsOfAllNodesAddUpAndAreForgottenAfterTenMinutes() {
        start();
        world.slow.put("slow", SECOND);
        world.failing.add("bad");
        cluster.runOn("n1", pando -> pando.call(ADA, Journal.append("a", new Journal.Send(BOB, "b"))));
        cluster.runOn("n2", pando -> pando.call(ADA, Journal.append("slow")));
        failure(() -> cluster.runOn("n3", pando -> pando.call(ADA, Journal.append("bad"))));

        List<Figures> figures = support("n1", Support::requests).figures();

        assertThat(figures)
                .extracting(Figures::kind, Figures::request, Figures::way, Figures::count, Figures::failures)
                .containsExactly(
                        tuple("Journal", "Append", "CALL", 3L, 1L), tuple("Journal", "Append", "MESSAGE", 1L, 0L));
        assertThat(figures.getFirst().percentile(0.99)).isBetween(SECOND, Duration.ofMillis(1250));
        assertThat(figures.getFirst().percentile(0.5)).isLessThan(SECOND);
        cluster.runFor(MINUTE.multipliedBy(10));
        assertThat(support("n1", Support::requests).figures()).isEmpty();
    }

    @Test
    void itSaysThatNoNodeRunsTheShard() {
        start();
        append(ADA, "a", new Journal.SetTimer("t", MINUTE, "t"));
        List.of("n1", "n2", "n3").forEach(node -> cluster.runOn(node, Pando::pauseEntities));
        cluster.runFor(MINUTE.multipliedBy(2));

        assertThat(cluster.callOn("n1", pando -> pando.inspect(ADA)).items())
                .extracting(Inspection.Item::reason)
                .containsExactly("waits because no node runs its shard");
    }

    @Test
    void itNamesTheReceiverThatHasFailedOnItsMessage() {
        start(builder -> builder.attempts(1));
        world.failing.add("poison");
        var sender = new Journal("a/b");
        append(sender, "b", new Journal.Send(ADA, "poison"), new Journal.Send(BOB, "fine"));
        awaitDeadLetter();

        assertThat(inspect(sender).failedReceivers()).containsExactly("Journal/ada");
        assertThat(inspect(BOB).failedReceivers()).isEmpty();
    }
}
