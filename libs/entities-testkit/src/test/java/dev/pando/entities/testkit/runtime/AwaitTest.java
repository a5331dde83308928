package dev.pando.entities.testkit.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.EntityException;
import dev.pando.sql.internal.entities.Operation;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class AwaitTest extends RuntimeFixture {

    private CompletableFuture<Optional<List<String>>> awaitEntry(String node, String text, Duration timeout) {
        return cluster.callOn(
                node, pando -> pando.awaitAsync(ADA, new Journal.Read(), entries -> entries.contains(text), timeout));
    }

    @Test
    void callersReadTheDatabaseSeldomAndAllReturnAtTheChange() {
        start();
        var waits =
                numbers(30).stream().map(_ -> awaitEntry("n1", "paid", HOUR)).toList();
        cluster.runFor(SECOND);
        operations.clear();
        append(ADA, "placed");
        cluster.runFor(Duration.ofSeconds(4));
        assertThat(operations).noneMatch(one -> one instanceof Operation.Check || one instanceof Operation.Load);
        assertThat(waits).noneMatch(CompletableFuture::isDone);

        append(ADA, "paid");
        assertThat(timeOf(() -> waits.forEach(this::await))).isLessThan(Duration.ofMillis(100));
        assertThat(waits).allSatisfy(wait -> assertThat(wait.join()).contains(List.of("placed", "paid")));
    }

    @Test
    void itIsEmptyAtItsTimeoutAndStoresNothing() {
        start();

        Duration took = timeOf(() -> assertThat(await(awaitEntry("n1", "paid", Duration.ofSeconds(7))))
                .isEmpty());

        assertThat(took.toMillis()).isBetween(7000L, 7200L);
        assertThat(cluster.tables().rows()).isEmpty();
    }

    @Test
    void itOutlastsAFailoverAndAnOutage() {
        start();
        String owner = owner(ADA);
        var wait = awaitEntry(otherThan(owner), "paid", HOUR);
        cluster.runFor(SECOND);
        cluster.nodes().crash(owner);
        cluster.database().fail(Duration.ofSeconds(40));
        cluster.runFor(Duration.ofSeconds(45));

        append(ADA, "paid");
        assertThat(await(wait)).isPresent();
    }

    @Test
    void itFailsIfNoReadHasSucceeded() {
        start();
        cluster.database().fail(HOUR);

        assertThat(failure(() -> cluster.runOn("n1", pando -> pando.await(ADA, new Journal.Read(), _ -> true, SECOND)))
                        .reason())
                .isEqualTo(EntityException.Reason.UNAVAILABLE);
    }

    @Test
    void aRequestThatChangesTheStateIsRejected() {
        start();

        assertThat(failure(() -> cluster.runOn("n1", pando -> pando.await(ADA, Journal.append("a"), _ -> true, SECOND)))
                        .reason())
                .isEqualTo(EntityException.Reason.REJECTED);
        assertThat(read(ADA)).isEmpty();
    }

    @Test
    void anEntityThatKeepsLeavingMemoryIsNotReadInALoop() {
        start(builder -> builder.cacheBytes(0));
        var wait = awaitEntry("n1", "paid", HOUR);
        cluster.runFor(Duration.ofSeconds(10));
        operations.clear();
        cluster.runFor(Duration.ofSeconds(10));
        assertThat(activations("ada")).isLessThanOrEqualTo(6);

        append(ADA, "paid");
        assertThat(await(wait)).isPresent();
    }

    @Test
    void cancellingTheFutureEndsTheReads() {
        start();
        awaitEntry("n1", "paid", HOUR).cancel(false);
        cluster.runFor(Duration.ofSeconds(6));
        operations.clear();
        cluster.runFor(Duration.ofSeconds(12));

        assertThat(operations).isEmpty();
    }
}
