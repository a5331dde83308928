package dev.pando;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pando.cluster.topics.Topic;
import dev.pando.core.ExitReason;
import dev.pando.core.Step;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Topics of real nodes, and entities that publish on them. No type of a message is listed anywhere.
final class PublishTest {

    sealed interface Event {}

    record Raised(long to) implements Event {}

    record Lot(String id) implements Entity<Lot.Raise, Long> {
        enum Fault {
            NONE,
            THROW,
            MESSAGE_NOT_SERIALIZABLE
        }

        record Raise(Fault fault) implements Ask<Lot, Long> {}

        @Override
        public Long init() {
            return 0L;
        }

        @Override
        @SuppressWarnings("UnnecessaryStringBuilder") // a value that is not serializable
        public Step<Long> handle(Raise raise, Long price) {
            effects().publish("lots/" + id, new Raised(price + 1));
            if (raise.fault() == Fault.THROW) {
                throw new IllegalStateException("refused");
            }
            if (raise.fault() == Fault.MESSAGE_NOT_SERIALIZABLE) {
                effects().publish("lots/" + id, new StringBuilder());
            }
            return Step.reply(raise, price + 1, price + 1);
        }
    }

    private static final Lot LOT = new Lot("17");
    private static final Lot.Raise RAISE = new Lot.Raise(Lot.Fault.NONE);

    @TempDir
    Path folder;

    private static Pando start(Path folder) {
        return Pando.builder(Lot.class).shards(4).start(folder);
    }

    private static BlockingQueue<Object> subscribe(Pando pando) {
        BlockingQueue<Object> seen = new LinkedBlockingQueue<>();
        pando.topic("lots/17", Event.class).subscribe(seen::add).onClose(seen::add);
        return seen;
    }

    private static Object next(BlockingQueue<Object> seen) throws InterruptedException {
        return requireNonNull(seen.poll(30, TimeUnit.SECONDS), "nothing arrived");
    }

    @Test
    void aFailedRequestPublishesNothingAndSubscriptionsEndWithTheNode() throws Exception {
        BlockingQueue<Object> seen;
        try (Pando pando = start(folder)) {
            seen = subscribe(pando);

            assertThatThrownBy(() -> pando.call(LOT, new Lot.Raise(Lot.Fault.THROW)))
                    .hasMessageContaining("refused");
            assertThatThrownBy(() -> pando.call(LOT, new Lot.Raise(Lot.Fault.MESSAGE_NOT_SERIALIZABLE)))
                    .isInstanceOf(EntityException.class)
                    .hasMessageContaining("StringBuilder");
            assertThat(pando.call(LOT, RAISE)).isOne();
            assertThat(pando.call(LOT, RAISE)).isEqualTo(2);

            assertThat(List.of(next(seen), next(seen))).containsExactly(new Raised(1), new Raised(2));
        }
        assertThat(next(seen)).isEqualTo(ExitReason.shutdown());
    }

    @Test
    void subscribersOnAllNodesGetAnEntitysMessagesInTheOrderOfItsCommits() throws Exception {
        // Only one node runs entities, so that the lot does not move.
        try (Pando owner = start(folder);
                Pando other = Pando.builder(Lot.class).shards(4).deferEntities().start(folder)) {
            assertThat(owner.cluster().awaitMembers(2, Duration.ofSeconds(30))).isTrue();
            List<BlockingQueue<Object>> subscribers = List.of(subscribe(owner), subscribe(other));

            IntStream.range(0, 200).forEach(_ -> owner.send(LOT, RAISE));

            for (BlockingQueue<Object> seen : subscribers) {
                for (long price = 1; price <= 200; price++) {
                    assertThat(next(seen)).isEqualTo(new Raised(price));
                }
            }
            Topic<Event> topic = other.topic("lots/17", Event.class);
            topic.publish(new Raised(0));
            assertThat(next(subscribers.getFirst())).isEqualTo(new Raised(0));
        }
    }
}
