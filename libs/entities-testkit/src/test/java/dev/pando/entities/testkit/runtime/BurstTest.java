package dev.pando.entities.testkit.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.Ask;
import dev.pando.Entity;
import dev.pando.core.Self;
import dev.pando.core.StateStoreException;
import dev.pando.core.Step;
import dev.pando.entities.testkit.SimulatedEntities;
import dev.pando.entities.testkit.internal.Interceptor;
import dev.pando.testkit.Simulation;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Background work is admitted by count and bytes, and callers go first.
@Tag("slow")
final class BurstTest extends RuntimeFixture {

    private static final Duration HANDLER_TIME = Duration.ofSeconds(2);

    static final class Gauge {
        int running;
        int peak;
        int committed;
    }

    record Follower(int id) implements Entity<Follower.Request, String> {
        sealed interface Request extends Ask<Follower, Void> {}

        record Fill(int bytes) implements Request {}

        record Post(int followers, Request message) implements Request {}

        record Later() implements Request {}

        record Work(Duration time) implements Request {}

        @Override
        public String init() {
            return "";
        }

        @Override
        public Step<String> handle(Request request, String state) {
            return switch (request) {
                case Fill fill -> Step.reply(fill, "x".repeat(fill.bytes()));
                case Post post -> {
                    IntStream.range(0, post.followers()).forEach(i -> effects().send(new Follower(i), post.message()));
                    yield Step.reply(post, state);
                }
                case Later _ -> {
                    effects().setTimer("work", SECOND.multipliedBy(15), new Work(HANDLER_TIME));
                    yield Step.noReply(state);
                }
                case Work(Duration time) -> {
                    Gauge gauge = Self.resource(Gauge.class);
                    gauge.peak = Math.max(gauge.peak, ++gauge.running);
                    Self.sleep(time);
                    gauge.running--;
                    effects().afterCommit(() -> gauge.committed++);
                    yield Step.noReply(state);
                }
            };
        }
    }

    private final Gauge gauge = new Gauge();

    @BeforeEach
    void startOneNode() {
        cluster = SimulatedEntities.start(
                Simulation.of(1),
                1,
                (batch, transaction) -> interceptor.execute(batch, transaction),
                builder -> builder.resource(world).resource(gauge).shards(4).cacheBytes(0),
                Follower.class,
                Journal.class,
                Room.class);
    }

    private void post(int followers, Follower.Request message) {
        cluster.call(new Follower(-1), new Follower.Post(followers, message));
    }

    /// Nine of them fit into the budget.
    private void createLarge(int followers) {
        post(followers, new Follower.Fill(1_000_000));
        drain();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "fan-out, 1200, 0, false, 1000",
        "timers at one instant, 1200, 0, true, 1000",
        "large states, 30, 1000000, false, 9"
    })
    void aBurstStaysWithinTheBudgetAndDelaysNoCallAndNoOtherKind(
            String shape, int followers, int bytes, boolean byTimer, int peak) {
        if (bytes > 0) {
            post(followers, new Follower.Fill(bytes));
            drain();
        }
        post(followers, byTimer ? new Follower.Later() : new Follower.Work(HANDLER_TIME));
        await(() -> gauge.running >= peak * 9 / 10);

        cluster.call(new Follower(-2), new Follower.Fill(1));
        append(ADA, "sends", new Journal.Send(BOB, "message"));
        await(() -> world.runs("message") == 1);
        assertThat(gauge.committed).as("the turns that they have waited for").isZero();

        await(() -> gauge.committed >= followers);
        drain();
        assertThat(gauge.committed).isEqualTo(followers);
        assertThat(gauge.peak).as(shape).isLessThanOrEqualTo(peak);
    }

    @Test
    @Tag("thorough")
    void thePollerFindsTheEntitiesThatAFullQueueHasLeftInTheDatabase() {
        post(15_000, new Follower.Work(HANDLER_TIME));

        await(() -> gauge.committed == 15_000);

        assertThat(cluster.tables().items()).isEmpty();
        assertThat(gauge.peak).isLessThanOrEqualTo(1000);
    }

    @Test
    void hungHandlersMakeRoomForOthersOfTheirKind() {
        createLarge(12);

        post(12, new Follower.Work(HOUR));

        await(() -> gauge.running == 12);
        assertThat(gauge.committed).isZero();
    }

    @Test
    void abortedTurnsGiveTheirTicketsBack() {
        createLarge(30);
        post(30, new Follower.Work(HANDLER_TIME));
        interceptor = (_, _) -> {
            throw new StateStoreException("the database is unavailable", true, null);
        };
        cluster.runFor(SECOND.multipliedBy(5));

        interceptor = Interceptor.NONE;

        await(() -> gauge.committed == 30);
        assertThat(cluster.tables().items()).isEmpty();
    }
}
