package dev.pando.cluster.topics;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pando.cluster.Cluster;
import dev.pando.cluster.ClusterConfig;
import dev.pando.core.Cast;
import dev.pando.core.ExitException;
import dev.pando.core.ExitReason;
import dev.pando.core.GenServer;
import dev.pando.core.Node;
import dev.pando.core.Pid;
import dev.pando.core.Self;
import dev.pando.core.Signal;
import dev.pando.core.Step;
import dev.pando.core.wire.WireException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Topics on one node, with real threads outside of any process.
final class TopicTest {

    private static final int WAIT_SECONDS = 30;

    sealed interface Event extends Cast {}

    record Placed(int cents) implements Event {}

    record Closed() implements Event {}

    record Unserializable(Thread thread) {}

    private final Node node = Node.start("alone");
    private final Cluster cluster = Cluster.of(node, ClusterConfig.of("topics"));
    private final Topics topics = Topics.start(cluster);
    private final Topic<Integer> numbers = topics.topic("numbers", Integer.class);
    private final BlockingQueue<Object> seen = new LinkedBlockingQueue<>();
    private final CountDownLatch release = new CountDownLatch(1);

    @AfterEach
    void close() {
        release.countDown();
        node.close();
    }

    private Object next() throws InterruptedException {
        return requireNonNull(seen.poll(WAIT_SECONDS, SECONDS), "nothing arrived");
    }

    @Test
    void aThousandBlockedSubscribersDelayNeitherThePublisherNorOthers() throws Exception {
        CountDownLatch blocked = new CountDownLatch(1_000);
        for (int i = 0; i < 1_000; i++) {
            numbers.subscribe(_ -> {
                blocked.countDown();
                release.await();
            });
        }
        numbers.subscribe(seen::add);

        numbers.publish(1);
        numbers.publish(2);

        assertThat(List.of(next(), next())).containsExactly(1, 2);
        assertThat(blocked.await(WAIT_SECONDS, SECONDS)).isTrue();
    }

    @Test
    void subscribersOfOneNodeSeeConcurrentPublishersInOneOrderAndWithoutOverlap() throws Exception {
        int each = 2_000;
        for (int i = 0; i < 3; i++) {
            List<Integer> unsynchronized = new ArrayList<>();
            numbers.subscribe(number -> {
                unsynchronized.add(number);
                if (unsynchronized.size() == 4 * each) {
                    seen.add(unsynchronized);
                }
            });
        }

        for (int i = 0; i < 4; i++) {
            int from = i * each;
            Thread.ofPlatform().start(() -> IntStream.range(from, from + each).forEach(numbers::publish));
        }

        List<?> first = (List<?>) next();
        assertThat(List.of(next(), next())).containsOnly(first);
        assertThat(first.stream().map(Integer.class::cast).filter(number -> number < each))
                .isSorted()
                .hasSize(each);
    }

    @Test
    void aSubscriberThatThrowsIsClosedWithItsExceptionAndOthersContinue() throws Exception {
        CompletableFuture<ExitReason> reason = new CompletableFuture<>();
        numbers.subscribe(_ -> {
                    Thread.currentThread().interrupt();
                    throw new IOException("broken pipe");
                })
                .onClose(reason::complete);
        numbers.subscribe(seen::put);

        numbers.publish(1);
        numbers.publish(2);

        assertThat(reason.get(WAIT_SECONDS, SECONDS))
                .isInstanceOfSatisfying(
                        ExitReason.Crash.class,
                        crash -> assertThat(crash.message()).isEqualTo("broken pipe"));
        assertThat(List.of(next(), next())).containsExactly(1, 2);
        assertThat(numbers.localSubscribers()).isOne();
    }

    @Test
    void aSubscriberThatClosesItsOwnSubscriptionGetsNothingMore() throws Exception {
        CompletableFuture<Subscription> own = new CompletableFuture<>();
        Subscription subscription = numbers.subscribe(number -> {
                    seen.add(number);
                    own.join().close();
                })
                .onClose(seen::add);
        numbers.publish(1);
        numbers.publish(2);
        own.complete(subscription);

        assertThat(List.of(next(), next())).containsExactly(1, ExitReason.normal());
        subscription.close();
        subscription.onClose(_ -> seen.add("added later"));
        assertThat(next()).isEqualTo("added later");
        assertThat(topics.retained()).isZero();
    }

    @Test
    void aBacklogOf64MegabytesClosesABlockedSubscriberAtOnce() throws Exception {
        Topic<byte[]> blobs = topics.topic("blobs", byte[].class);
        Subscription subscription = blobs.subscribe(_ -> release.await()).onClose(seen::add);
        byte[] blob = new byte[1 << 20];

        IntStream.range(0, 60).forEach(_ -> blobs.publish(blob));
        assertThat(subscription.isOpen()).isTrue();
        IntStream.range(0, 10).forEach(_ -> blobs.publish(blob));

        assertThat(subscription.isOpen()).isFalse();
        assertThat(next()).isInstanceOf(ExitReason.Overloaded.class);
    }

    private record Bounded(CountDownLatch release, BlockingQueue<Object> seen) implements GenServer<Event, Integer> {
        @Override
        public int mailboxMax() {
            return 2;
        }

        @Override
        public Integer init() {
            return 0;
        }

        @Override
        public Step<Integer> handle(Event event, Integer state) {
            while (release.getCount() > 0) {
                Self.sleep(Duration.ofMillis(1));
            }
            seen.add(event);
            return Step.noReply(state);
        }

        @Override
        public Step<Integer> handleInfo(Signal signal, Integer state) {
            seen.add(signal);
            return Step.noReply(state);
        }
    }

    @Test
    void aProcessWithAFullMailboxGetsAnOverflowAfterItsLastMessage() throws Exception {
        Topic<Event> events = topics.topic("events", Event.class);
        Subscription subscription = events.subscribe(node.start(new Bounded(release, seen)));

        IntStream.range(0, 10).forEach(i -> events.publish(new Placed(i)));
        release.countDown();

        Object item = next();
        for (int i = 0; item instanceof Placed; i++, item = next()) {
            assertThat(item).isEqualTo(new Placed(i));
        }
        assertThat(item).isEqualTo(new Subscription.Overflow("events", subscription));
        assertThat(subscription.isOpen()).isFalse();
    }

    record Basket(List<String> items) {}

    @Test
    void aLocalSubscriberDoesNotSeeWhatThePublisherChangesAfterwards() throws Exception {
        Topic<Basket> baskets = topics.topic("baskets", Basket.class);
        baskets.subscribe(seen::add);
        Basket basket = new Basket(new ArrayList<>(List.of("tea")));

        baskets.publish(basket);
        baskets.presence(Basket.class).track("ada", basket);
        basket.items().clear();

        Basket before = new Basket(List.of("tea"));
        assertThat(next()).isEqualTo(before);
        assertThat(baskets.presence(Basket.class).values("ada")).containsExactly(before);
    }

    @Test
    void aSubscriberSkipsMessagesOfAnotherType() throws Exception {
        topics.topic("events", Placed.class).subscribe(seen::add);

        topics.topic("events", Event.class).publish(new Closed());
        topics.topic("events", Event.class).publish(new Placed(1));

        assertThat(next()).isEqualTo(new Placed(1));
    }

    @Test
    void topicsThatComeAndGoLeaveNothingBehind() {
        Pid process = node.spawn(() -> Self.receive(Closed.class));
        for (int i = 0; i < 1_000; i++) {
            Topic<Placed> topic = topics.topic("bids/" + i, Placed.class);
            Presence<String> presence = topic.presence(String.class);
            topic.publish(new Placed(i));
            topic.subscribe(seen::add).close();
            topic.subscribe(process).close();
            presence.subscribe(seen::add).close();
            presence.track("ada", "here", process).close();
            assertThat(presence.list()).isEmpty();
        }

        assertThat(topics.retained()).isZero();
        assertThat(node.held(process)).isEmpty();
    }

    @Test
    void closingTheNodeClosesAllSubscriptionsWithShutdown() throws Exception {
        numbers.subscribe(_ -> {}).onClose(seen::add);
        numbers.presence(String.class).subscribe(_ -> {}).onClose(seen::add);

        node.close();

        assertThat(List.of(next(), next())).containsOnly(ExitReason.shutdown());
        assertThatThrownBy(() -> numbers.publish(1)).hasMessageContaining("closed");
        assertThatThrownBy(() -> numbers.subscribe(seen::add)).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void aSecondInstanceIsRefusedAndTheFirstKeepsWorking() throws Exception {
        numbers.subscribe(seen::add);

        assertThatThrownBy(() -> Topics.start(cluster)).isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(() -> Topics.of(cluster).topic("t", String.class).publish("early"))
                .hasMessageContaining("not started");

        numbers.publish(1);
        assertThat(next()).isEqualTo(1);
    }

    @Test
    void badInputFailsAtTheCallerAlsoOnASingleNode() {
        Pid ended = node.spawn(() -> Self.receive(Closed.class));
        node.exit(ended, ExitReason.killed());
        Topic<byte[]> blobs = topics.topic("blobs", byte[].class);

        assertThatThrownBy(() -> topics.topic(" ", String.class)).hasMessageContaining("blank");
        assertThatThrownBy(() -> topics.topic("t", long.class)).hasMessageContaining("Long.class");
        assertThatThrownBy(() -> topics.topic("t", Unserializable.class))
                .isInstanceOf(WireException.class)
                .hasMessageContaining("thread");
        assertThatThrownBy(() -> blobs.publish(new byte[cluster.messageBytesMax()]))
                .isInstanceOf(WireException.class)
                .hasMessageContaining("exceeds the maximum");
        assertThatThrownBy(() -> numbers.backlogMax(0)).hasMessageContaining("backlogMax");
        assertThatThrownBy(() -> numbers.subscribe(ended)).isInstanceOf(ExitException.class);
        assertThatThrownBy(() -> numbers.presence(String.class).track("ada", "here", ended))
                .isInstanceOf(ExitException.class);
        assertThat(topics.retained()).isZero();
    }
}
