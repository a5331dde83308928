package dev.pando.entities.testkit.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pando.EntityException;
import dev.pando.EntityException.Reason;
import dev.pando.entities.internal.base.Problems;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// An entity that cannot keep up refuses work, and the others do not notice.
@Tag("slow")
final class OverloadTest extends RuntimeFixture {

    @Test
    void anOverloadedEntityRefusesEarlyAndAnswersWhatItCommits() {
        start(builder -> builder.callTimeout(SECOND.multipliedBy(5)));
        world.slow.put("buy", Duration.ofMillis(100));
        String caller = otherThan(owner(ADA));
        List<CompletableFuture<Integer>> calls = new ArrayList<>();
        for (int i = 0; i < 600; i++) {
            calls.add(spawn(caller, pando -> pando.call(ADA, Journal.append("buy"))));
            cluster.runFor(Duration.ofMillis(30));
        }
        assertThat(calls.subList(540, 600))
                .as("refused at once")
                .filteredOn(Future::isDone)
                .hasSizeGreaterThan(30);
        assertThat(problems(Problems.Type.OVERLOADED))
                .singleElement()
                .asString()
                .contains("Journal/ada");
        await(() -> calls.stream().allMatch(Future::isDone));

        var refused = calls.stream()
                .filter(CompletableFuture::isCompletedExceptionally)
                .toList();
        assertThat(refused)
                .extracting(call -> ((EntityException) call.exceptionNow()).reason())
                .containsOnly(Reason.UNAVAILABLE);
        assertThat(read(ADA)).hasSize(calls.size() - refused.size()).hasSizeGreaterThan(180);
        cluster.runFor(MINUTE);
        assertThat(problems(Problems.Type.OVERLOADED)).isEmpty();
    }

    @Test
    void aBurstThatFitsIntoTheTimeoutIsAnsweredAlsoAfterASlowRequest() {
        start();
        world.slow.put("cold", SECOND.multipliedBy(4));
        world.slow.put("a", Duration.ofMillis(10));
        String node = owner(ADA);
        var _ = spawn(node, pando -> pando.call(ADA, Journal.append("cold")));
        List<CompletableFuture<Integer>> calls = new ArrayList<>();
        for (int i = 0; i < 600; i++) {
            cluster.runFor(Duration.ofMillis(10));
            calls.add(spawn(node, pando -> pando.call(ADA, Journal.append("a"))));
        }

        assertThat(calls.stream().map(this::await)).doesNotHaveDuplicates().hasSize(600);
    }

    @Test
    void aCallBehindAHungHandlerIsUnavailableAndNeverRuns() {
        start();
        world.slow.put("hangs", MINUTE);
        cluster.runOn("n1", pando -> pando.send(ADA, Journal.append("hangs")));
        await(() -> world.runs("hangs") == 1);

        EntityException thrown = cluster.callOn("n2", pando -> failure(() -> pando.call(ADA, Journal.append("a"))));
        cluster.runFor(MINUTE);

        assertThat(thrown.reason()).isEqualTo(Reason.UNAVAILABLE);
        assertThat(thrown).hasMessageContaining("hangs");
        assertThat(read(ADA)).containsExactly("hangs");
    }

    @Test
    void aQueueIsBoundedInBytesAndItsCallersRetry() {
        start();
        world.slow.put("slow", SECOND.multipliedBy(3));
        String node = owner(ADA);
        var _ = spawn(node, pando -> pando.call(ADA, Journal.append("slow")));
        await(() -> world.runs("slow") == 1);
        var large = Journal.append("x".repeat(3 << 20), new Journal.Delete());

        var calls = IntStream.range(0, 7)
                .mapToObj(_ -> spawn(node, pando -> pando.call(ADA, large)))
                .toList();
        cluster.runFor(SECOND);
        var impatient = spawn(node, pando -> pando.call(ADA, large, SECOND));

        assertThatThrownBy(() -> await(impatient)).hasMessageContaining("its queue is full");
        calls.forEach(this::await);
    }

    @Test
    void oneWayRequestsToAHungEntityLeaveRoomForOthers() {
        start(builder -> builder.callTimeout(SECOND));
        world.slow.put("hangs", HOUR);
        var large = Journal.append("x".repeat(3 << 20));

        cluster.runOn(owner(ADA), pando -> {
            pando.send(ADA, Journal.append("hangs"));
            assertThat(failure(() -> IntStream.range(0, 30).forEach(_ -> pando.send(ADA, large)))
                            .reason())
                    .isEqualTo(Reason.UNAVAILABLE);
            numbers(300).forEach(text -> pando.send(BOB, Journal.append(text)));
            assertThat(pando.call(BOB, new Journal.Read())).isEqualTo(numbers(300));
        });
    }
}
