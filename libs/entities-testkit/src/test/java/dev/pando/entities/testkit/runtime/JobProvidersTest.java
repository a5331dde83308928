package dev.pando.entities.testkit.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pando.Inspection;
import dev.pando.Job;
import dev.pando.JobOptions;
import dev.pando.RetryLaterException;
import dev.pando.core.ExitReason;
import dev.pando.core.Name;
import dev.pando.core.Pid;
import dev.pando.core.Self;
import dev.pando.entities.internal.base.Problems;
import dev.pando.entities.testkit.runtime.Journal.Charge;
import dev.pando.sql.internal.entities.Operation;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Jobs whose services have rate limits and outages.
@Tag("slow")
final class JobProvidersTest extends RuntimeFixture {

    private final List<Long> startNanos = new ArrayList<>();
    private final List<String> runners = new ArrayList<>();
    private Runnable attempt = () -> {};

    private void startWith(UnaryOperator<JobOptions> options) {
        start(builder -> builder.job(Charge.class, options).jobShutdownTimeout(SECOND));
        world.code.put("c", () -> {
            startNanos.add(cluster.nodes().simulation().nanos());
            runners.add(Self.node().name().name());
            attempt.run();
        });
    }

    private void charge(Journal journal, int times) {
        append(journal, "a", Collections.nCopies(times, new Charge("c")).toArray(Charge[]::new));
    }

    private void assertRate(int starts, Duration period) {
        assertThat(IntStream.range(starts, startNanos.size())
                        .mapToLong(i -> startNanos.get(i) - startNanos.get(i - starts))
                        .min()
                        .orElseThrow())
                .isGreaterThan(period.toNanos());
    }

    private void assertNoWrites() {
        cluster.runFor(SECOND.multipliedBy(2));
        operations.clear();
        cluster.runFor(SECOND.multipliedBy(5));
        assertThat(operations).isEmpty();
    }

    private void assertMailingAtTwoASecond(int mails) {
        startWith(options -> options.rate(2, SECOND));
        journals(mails / 5).forEach(journal -> charge(journal, 5));

        cluster.runFor(Duration.ofMillis(550L * mails));

        IO.println(
                startNanos.size() + " requests in " + Duration.ofNanos(startNanos.getLast() - startNanos.getFirst()));
        assertThat(startNanos).hasSize(mails);
        assertThat(cluster.tables().items()).isEmpty();
        assertRate(2, SECOND);
    }

    @Test
    void allNodesTogetherStayJustBelowTheRate() {
        assertMailingAtTwoASecond(30);
    }

    @Test
    @Tag("thorough")
    void threeThousandMailsTakeOneRequestEach() {
        assertMailingAtTwoASecond(3000);
    }

    @Test
    void aJobWhoseClaimArrivesLateWaitsForAnotherSlotAndKeepsItsAttempt() {
        startWith(options -> options.rate(50, SECOND).attempts(1));
        var claims = new AtomicInteger();
        interceptor = (batch, transaction) -> {
            var results = transaction.apply(batch);
            if (batch.stream().anyMatch(Operation.Claim.class::isInstance) && claims.incrementAndGet() % 20 == 0) {
                Self.sleep(Duration.ofMillis(700));
            }
            return results;
        };
        journals(10).forEach(journal -> charge(journal, 20));
        drain();

        assertRate(50, SECOND);
        assertThat(operations).anyMatch(Operation.Fail.class::isInstance);
        assertThat(startNanos).hasSize(200);
    }

    @Test
    void aRateSurvivesARestartAndItsWaitingJobsCauseNoWrites() {
        startWith(options -> options.rate(1, HOUR));
        charge(ADA, 3);
        assertNoWrites();
        crashAndRestartAll();
        assertNoWrites();
        assertThat(startNanos).hasSize(1);

        cluster.skip(HOUR.multipliedBy(5));
        assertThat(startNanos).hasSize(2);
    }

    @Test
    void aPauseSurvivesARestartCausesNoWritesAndStopsNoOtherClass() {
        startWith(options -> options);
        cluster.runOn(otherThan(owner(ADA)), pando -> pando.pauseJobs(Charge.class));
        append(ADA, "a", new Charge("c"), new Journal.Mail("m"));
        assertNoWrites();
        crashAndRestartAll();
        assertNoWrites();

        assertThat(startNanos).isEmpty();
        assertThat(cluster.callOn("n1", pando -> pando.inspect(ADA)).items())
                .extracting(Inspection.Item::reason)
                .containsExactly("waits because its class is paused");
        cluster.runOn("n2", pando -> pando.resumeJobs(Charge.class));
        drain();
        assertThat(startNanos).hasSize(1);
        assertThatThrownBy(() -> cluster.runOn("n1", pando -> pando.pauseJobs(Journal.class)))
                .hasMessageContaining("Journal$Charge");
    }

    @Test
    void retryLaterUsesNoAttemptAndHealthNamesALongPostponement() {
        startWith(options -> options.attempts(1));
        attempt = () -> {
            switch (startNanos.size()) {
                case 1 -> throw new RetryLaterException(SECOND.negated());
                case 2 -> throw new CompletionException(new RetryLaterException(SECOND));
                case 3 -> throw new RetryLaterException(HOUR.multipliedBy(2));
                default -> {}
            }
        };
        charge(ADA, 1);
        cluster.runFor(SECOND);
        assertThat(startNanos).hasSize(2);
        assertThat(problems(Problems.Type.POSTPONED)).isEmpty();
        assertNoWrites();
        assertThat(problems(Problems.Type.POSTPONED)).singleElement().asString().contains("ada", "Charge");

        cluster.skip(HOUR.multipliedBy(2));
        assertThat(read(ADA)).containsExactly("a", "c by run 4");
    }

    record Careless() implements Job<Journal.Append> {
        @Override
        @SuppressWarnings("NullAway")
        public Journal.Append run(String id) {
            World.here().run("c");
            return Journal.append(null);
        }

        @Override
        public Journal.Append failed(String error) {
            return Journal.append(error);
        }
    }

    @Test
    void aResultThatCannotBeStoredIsReportedWithItsFieldAndCausesNoRetry() {
        start(UnaryOperator.identity(), Journal.class, Careless.class);
        world.code.put("a", () -> ADA.effects().start(new Careless()));
        append(ADA, "a");
        drain();

        assertThat(world.runs("c")).isOne();
        assertThat(read(ADA).getLast()).contains("cannot be stored", "text");
        assertThat(problems(Problems.Type.EXHAUSTED)).singleElement().asString().contains("ada", "Careless");
    }

    @Test
    void aJobWithoutALimitRunsOnThroughAnOutageOfTheDatabase() {
        startWith(options -> options.attempts(1));
        attempt = () -> Self.sleep(Duration.ofSeconds(18));
        charge(ADA, 1);
        cluster.database().hang(Duration.ofSeconds(14));
        drain();

        assertThat(read(ADA)).containsExactly("a", "c by run 1");
    }

    @Test
    void aDrainedNodeFinishesItsJobAndStartsNoOther() {
        startWith(options -> options.concurrency(1));
        attempt = () -> Self.sleep(SECOND);
        charge(ADA, 3);
        await(() -> !runners.isEmpty());
        cluster.runOn(runners.getFirst(), pando -> pando.runtime().inspector().setDrainedByOperator(true));
        drain();

        assertThat(runners).hasSize(3).containsOnlyOnce(runners.getFirst());
    }

    @Test
    void aRestartOfTheShardsEndsTheDrainOfJobsToo() {
        startWith(options -> options);
        for (String node : cluster.nodes().names()) {
            cluster.runOn(node, pando -> pando.runtime().inspector().setDrainedByOperator(true));
        }
        String restarted = cluster.nodes().names().getFirst();
        charge(ADA, 1);
        cluster.runFor(SECOND);
        assertThat(runners).isEmpty();

        cluster.runOn(restarted, pando -> {
            Pid earlierChild = pando.node().whereis(new Name("entities.peers")).orElseThrow();
            pando.node().exit(earlierChild, ExitReason.killed());
        });
        drain();

        assertThat(runners).containsExactly(restarted);
    }

    @Test
    void lastAttemptsResumeTogetherAfterOneCrash() {
        startWith(options -> options.attempts(3));
        attempt = () -> Self.sleep(HOUR);
        charge(ADA, 10);
        await(() -> runners.size() == 10);
        cluster.nodes().shutDown(runners.getLast());
        await(() -> runners.size() == 20);
        cluster.nodes().crash(runners.getLast());

        assertThat(timeOf(() -> await(() -> runners.size() == 30))).isLessThan(Duration.ofSeconds(15));
    }

    @Test
    void aJobThatKillsItsNodeFailsAlone() {
        startWith(options -> options.attempts(3));
        attempt = () -> Self.sleep(SECOND);
        Queue<String> victims = new ArrayDeque<>();
        world.code.put("poison", () -> {
            Self.sleep(SECOND.dividedBy(2));
            victims.add(Self.node().name().name());
            Self.sleep(HOUR);
        });
        append(ADA, "a", new Charge("c"), new Charge("poison"), new Charge("c"));
        for (int crashes = 0; crashes < 3; crashes++) {
            await(() -> !victims.isEmpty());
            cluster.nodes().crash(victims.remove());
            cluster.nodes().heal();
        }
        drain();

        assertThat(read(ADA))
                .hasSize(4)
                .filteredOn(entry -> entry.contains("in doubt"))
                .singleElement()
                .asString()
                .startsWith("poison");
    }

    @Test
    void hangingRetriesLeaveHalfOfTheSlotsToNewJobs() {
        startWith(options -> options.concurrency(4).timeout(SECOND));
        attempt = () -> Self.sleep(HOUR);
        charge(ADA, 12);
        await(() -> world.mails.stream().distinct().count() == 12);
        append(BOB, "b", Collections.nCopies(20, new Charge("healthy")).toArray(Charge[]::new));

        assertThat(timeOf(() -> await(() -> world.runs("healthy") == 20))).isLessThan(SECOND.multipliedBy(2));
    }

    @Test
    void fastRetriesLeaveHalfOfTheRateToSlowNewJobs() {
        startWith(options -> options.rate(20, SECOND));
        attempt = () -> {
            throw new RetryLaterException(Duration.ofMillis(1));
        };
        world.slow.put("slow", MINUTE);
        charge(ADA, 5);
        append(BOB, "b", Collections.nCopies(20, new Charge("slow")).toArray(Charge[]::new));

        assertThat(timeOf(() -> await(() -> world.runs("slow") == 20))).isLessThan(SECOND.multipliedBy(4));
    }

    @Test
    void suspectsThatWaitForEachOtherRespectAPauseAndARate() {
        startWith(options -> options.attempts(3).rate(1000, SECOND));
        attempt = () -> Self.sleep(HOUR);
        charge(ADA, 5);
        for (int runs : List.of(5, 10)) {
            await(() -> runners.size() == runs);
            crashAndRestartAll();
        }
        await(() -> runners.size() > 10);
        cluster.runOn("n1", pando -> pando.pauseJobs(Charge.class));
        cluster.runFor(SECOND.multipliedBy(3));
        assertThat(cluster.tables().survey(Instant.EPOCH, 0).claims())
                .hasSize(runners.size() - 10)
                .hasSizeLessThan(5);

        operations.clear();
        int waiting = 15 - runners.size();
        cluster.runOn("n1", pando -> pando.resumeJobs(Charge.class));
        await(() -> runners.size() == 15);
        assertThat(operations)
                .filteredOn(one -> one instanceof Operation.Fail fail && fail.keepsClaim())
                .as("attempts that are counted in advance")
                .hasSize(waiting);
    }
}
