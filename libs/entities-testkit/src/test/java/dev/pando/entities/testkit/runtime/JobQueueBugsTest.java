package dev.pando.entities.testkit.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.Job;
import dev.pando.JobOptions;
import dev.pando.core.Self;
import dev.pando.entities.testkit.runtime.Journal.Charge;
import dev.pando.sql.internal.entities.Operation;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Rules that other job queues have broken. Each test names its public bug report on GitHub.
@Tag("slow")
final class JobQueueBugsTest extends RuntimeFixture {

    private final Queue<String> runners = new ArrayDeque<>();

    private void charge(UnaryOperator<JobOptions> options, Runnable attempt) {
        start(builder -> builder.job(Charge.class, options).jobShutdownTimeout(SECOND));
        world.code.put("c", () -> {
            runners.add(Self.node().name().name());
            attempt.run();
        });
        append(ADA, "a", new Charge("c"));
    }

    private String nextRunner() {
        await(() -> !runners.isEmpty());
        return runners.remove();
    }

    private String onlyOutcome() {
        drain();
        return assertThat(read(ADA)).hasSize(2).actual().getLast();
    }

    /// From oban-bg/oban#245.
    @Test
    void theBackOffDoesNotOverflowAfterManyAttempts() {
        world.failing.add("c");
        charge(options -> options.attempts(1200).backOff(Duration.ofNanos(1), Duration.ofMillis(1)), () -> {});

        assertThat(onlyOutcome()).contains("in doubt");
        assertThat(world.runs("c")).isEqualTo(1200);
    }

    /// From oban-bg/oban#1059.
    @Test
    void aJobThatIsInterruptedInItsLastAttemptDoesNotBlockItsQueue() {
        charge(options -> options.attempts(1).concurrency(1), () -> Self.sleep(HOUR));
        append(BOB, "b", new Charge("next"));
        cluster.nodes().shutDown(nextRunner());

        assertThat(onlyOutcome()).contains("its node has shut down");
        assertThat(read(BOB)).containsExactly("b", "next by run 1");
    }

    /// From riverqueue/river#1302.
    @Test
    void aLateRescueDoesNotReviveAFinishedJob() {
        charge(options -> options, () -> Self.sleep(SECOND));
        interceptor = (batch, transaction) -> {
            if (batch.stream().anyMatch(Operation.Fail.class::isInstance)) {
                Self.sleep(Duration.ofSeconds(10));
            }
            return transaction.apply(batch);
        };
        cluster.database().disconnect(nextRunner(), Duration.ofSeconds(13));
        cluster.runFor(Duration.ofSeconds(40));

        assertThat(operations).anyMatch(Operation.Fail.class::isInstance);
        assertThat(onlyOutcome()).isEqualTo("c by run 1");
        assertThat(world.runs("c")).isOne();
    }

    /// From riverqueue/river#1318 and temporalio/sdk-rust#635.
    @Test
    void aJobWithAnEndlessTimeoutRunsAndIsRescued() {
        Duration endless = ChronoUnit.FOREVER.getDuration();
        charge(options -> options.timeout(endless).backOff(endless, endless), () -> Self.sleep(SECOND));
        cluster.nodes().crash(nextRunner());

        assertThat(onlyOutcome()).isEqualTo("c by run 2");
    }

    record Validated(String text) implements Job<Journal.Append> {
        Validated {
            World.here().run("read " + text);
        }

        @Override
        public Journal.Append run(String id) {
            World.here().run(text);
            return Journal.append(text);
        }

        @Override
        public Journal.Append failed(String error) {
            return Journal.append(error);
        }
    }

    /// From jobrunr/jobrunr#431.
    @Test
    void aJobThatCannotBeDeserializedBecomesADeadLetterAndStopsNoOther() {
        start(builder ->
                builder.job(Validated.class, options -> options.attempts(2).concurrency(1)));
        world.code.put("old", () -> world.failing.add("read old"));
        world.failing.add("old");
        world.code.put("a", () -> ADA.effects().start(new Validated("old")));
        world.code.put("b", () -> BOB.effects().start(new Validated("new")));
        append(ADA, "a");
        assertThat(awaitDeadLetter().error()).contains("read old fails");

        append(BOB, "b");
        cluster.runFor(SECOND);
        assertThat(read(BOB)).containsExactly("b", "new");
    }

    /// From jobrunr/jobrunr#516.
    @Test
    void aDeletionDuringAnAttemptLosesNoOutcome() {
        charge(options -> options, () -> Self.sleep(SECOND));
        cluster.runOn(nextRunner(), pando -> pando.delete(ADA));

        drain();
        assertThat(read(ADA)).containsExactly("c by run 1");
    }

    /// From sidekiq/sidekiq#1805.
    @Test
    void aJobThatWrapsTheInterruptOfAShutdownIsRetriedOnlyOnce() {
        charge(options -> options, () -> {
            try {
                Self.sleep(Duration.ofSeconds(5));
            } catch (Throwable interrupt) {
                throw new IllegalStateException("the query has failed", interrupt);
            }
        });
        cluster.nodes().shutDown(nextRunner());

        assertThat(onlyOutcome()).isEqualTo("c by run 2");
        assertThat(world.runs("c")).isEqualTo(2);
    }

    /// From sidekiq/sidekiq#4633.
    @Test
    void aPoisonPillEndsNoMoreNodesThanItHasAttempts() {
        charge(options -> options.attempts(3), () -> Self.sleep(HOUR));
        for (int attempt = 0; attempt < 3; attempt++) {
            cluster.nodes().crash(nextRunner());
            cluster.nodes().heal();
        }

        assertThat(onlyOutcome()).contains("its node was lost");
        assertThat(world.runs("c")).isEqualTo(3);
    }

    /// From temporalio/sdk-java#731.
    @Test
    void aResultCountsAlthoughTheInterruptFlagIsSet() {
        charge(options -> options, () -> Thread.currentThread().interrupt());

        assertThat(onlyOutcome()).isEqualTo("c by run 1");
    }

    /// From temporalio/sdk-java#190.
    @Test
    void anErrorFailsAnAttemptAsAnExceptionDoes() {
        charge(options -> options.attempts(2), () -> {
            throw new NoClassDefFoundError("Client");
        });

        assertThat(onlyOutcome()).contains("NoClassDefFoundError: Client");
        assertThat(world.runs("c")).isEqualTo(2);
    }
}
