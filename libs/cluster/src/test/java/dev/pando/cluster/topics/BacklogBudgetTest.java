package dev.pando.cluster.topics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.cluster.Cluster;
import dev.pando.cluster.ClusterConfig;
import dev.pando.core.ExitReason;
import dev.pando.core.Node;
import dev.pando.core.Pid;
import dev.pando.core.Self;
import dev.pando.tools.Poll;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Blocked subscribers on a node whose backlogs may take about 100 blobs.
final class BacklogBudgetTest {

    record Point(int x) {}

    record Line(List<Point> points) {}

    private static final byte[] BLOB = new byte[10_000];

    private final Node node = Node.start("alone");
    private final Broker broker = new Broker(Cluster.of(node, ClusterConfig.of("topics")), 400L * BLOB.length);
    private final CountDownLatch release = new CountDownLatch(1);

    @BeforeEach
    void open() {
        broker.open(() -> {});
    }

    @AfterEach
    void close() {
        release.countDown();
        node.close();
    }

    @Test
    void theLargestBacklogClosesFirstWhicheverGrows() {
        List<Subscription> all = List.of(callback("small"), callback("large"), callback("growing"));
        publish("small", 10, BLOB);
        publish("large", 70, BLOB);
        assertThat(all).allMatch(Subscription::isOpen);

        publish("growing", 60, BLOB);

        assertThat(all).map(Subscription::isOpen).containsExactly(true, false, true);
    }

    @Test
    void subscribersOfOneTopicCountAMessageOnce() {
        List<Subscription> all = IntStream.range(0, 20)
                .mapToObj(i -> i % 2 == 0 ? callback("shared") : process("shared", hung()))
                .toList();

        publish("shared", 80, BLOB);
        assertThat(all).allMatch(Subscription::isOpen);

        publish("shared", 40, BLOB);
        assertThat(all).noneMatch(Subscription::isOpen);
    }

    @Test
    void theMailboxesOfClosedSubscriptionsCountASharedMessageOnce() {
        var slow = IntStream.range(0, 20)
                .mapToObj(_ -> (ProcessSubscription) process("shared", hung()))
                .toList();
        for (ProcessSubscription each : slow) {
            publish("shared", 1, BLOB);
            each.closeAsTooSlow("its backlogMax is exceeded");
        }
        Subscription other = callback("other");

        publish("other", 70, BLOB);
        assertThat(other.isOpen()).isTrue();

        publish("other", 22, BLOB);
        assertThat(other.isOpen()).isFalse();
    }

    @Test
    void smallRecordsCountWithTheirSizeOnTheHeap() {
        broker.serializer().register(Line.class);
        var line = new Line(Collections.nCopies(1000, new Point(1)));
        Subscription subscription = callback("lines");

        publish("lines", 50, line);

        assertThat(50 * node.encode(line).length).isLessThan(50 * BLOB.length);
        assertThat(subscription.isOpen()).isFalse();
    }

    @Test
    void theMailboxOfAClosedSubscriptionCountsUntilItsProcessEndsButLeavesAReserve() throws Exception {
        Pid hung = hung();
        List<Subscription> all = List.of(process("first", hung), callback("small"), callback("second"));
        publish("first", 120, BLOB);
        publish("small", 5, BLOB);
        publish("second", 40, BLOB);
        assertThat(all).map(Subscription::isOpen).containsExactly(false, true, false);

        node.exit(hung, ExitReason.killed());
        Poll.until("the process has ended", () -> !node.isAlive(hung));
        Subscription later = callback("later");
        publish("later", 80, BLOB);

        assertThat(later.isOpen()).isTrue();
    }

    private Pid hung() {
        return node.spawn(() -> Self.sleep(Duration.ofDays(1)));
    }

    private Subscription process(String topic, Pid process) {
        return broker.subscribe(ProcessSubscription.of(broker, topic, Object.class, process, OptionalInt.empty()));
    }

    private Subscription callback(String topic) {
        return broker.subscribe(
                new CallbackSubscription<>(broker, topic, Object.class, _ -> release.await(), OptionalInt.empty()));
    }

    private void publish(String topic, int count, Object message) {
        byte[] bytes = node.encode(message);
        IntStream.range(0, count).forEach(_ -> broker.publish(topic, bytes));
    }
}
