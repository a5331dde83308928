package dev.pando.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.cluster.Cluster;
import dev.pando.cluster.Groups;
import dev.pando.cluster.topics.Subscription;
import dev.pando.cluster.topics.Topic;
import dev.pando.cluster.topics.Topics;
import dev.pando.core.Cast;
import dev.pando.core.GenServer;
import dev.pando.core.Protocols;
import dev.pando.core.Resources;
import dev.pando.core.Self;
import dev.pando.core.Step;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A process that stops reading neither fills the heap through a topic, nor keeps delaying its group.
@Tag("slow")
final class StuckReceiversTest {

    record Hang(Duration time) implements Cast {}

    record Bounded() implements GenServer<Hang, Integer> {
        @Override
        public int mailboxMax() {
            return 1;
        }

        @Override
        public Integer init() {
            return 0;
        }

        @Override
        public Step<Integer> handle(Hang hang, Integer state) {
            Self.sleep(hang.time());
            return Step.noReply(state);
        }
    }

    private static void onOneNode(Consumer<Cluster> steps) {
        try (var nodes =
                SimulatedNodes.start(Simulation.of(1), 1, Protocols.none(), Resources::none, (_, cluster) -> cluster)) {
            nodes.run(
                    nodes.member("n1").node(),
                    () -> steps.accept(nodes.member("n1").app()));
        }
    }

    @Test
    void backlogLimitClosesAStuckProcessButNotOneThatCatchesUp() {
        onOneNode(cluster -> {
            Topic<String> topic =
                    Topics.start(cluster).topic("chat", String.class).backlogMax(10);
            Subscription stuck = topic.subscribe(Self.pid());
            Subscription stuckOnPresence = topic.presence(String.class).subscribe(Self.pid());
            Subscription late = topic.subscribe(cluster.node().spawn(() -> {
                Self.sleep(Duration.ofSeconds(4));
                while (true) {
                    Self.receive(String.class);
                }
            }));

            for (int i = 0; i < 20; i++) {
                topic.publish("hello");
                topic.presence(String.class).track("user" + i, "online");
                Self.sleep(Duration.ofMillis(50));
            }
            Self.sleep(Duration.ofSeconds(6));

            assertThat(List.of(stuck, stuckOnPresence, late))
                    .filteredOn(Subscription::isOpen)
                    .containsExactly(late);
            assertThat(Self.receive(Subscription.Overflow.class, Duration.ZERO)).isPresent();
        });
    }

    @Test
    void processStaysSubscribedThroughABurstWhileItMakesProgressUnlessItsLimitIsExplicit() {
        onOneNode(cluster -> {
            Topic<String> topic = Topics.start(cluster).topic("chat", String.class);
            Subscription slow = topic.subscribe(Self.pid());
            Subscription limited = topic.backlogMax(10_000).subscribe(Self.pid());
            for (int i = 0; i < 10_100; i++) {
                topic.publish("hello");
            }

            for (int i = 0; i < 20; i++) {
                Self.sleep(Duration.ofSeconds(3));
                Self.receive(String.class);
            }
            assertThat(slow.isOpen()).isTrue();
            assertThat(limited.isOpen()).isFalse();

            Self.sleep(Duration.ofSeconds(11));
            assertThat(slow.isOpen()).isFalse();
        });
    }

    @Test
    void memoryLimitClosesAStuckProcessAtOnce() {
        onOneNode(cluster -> {
            Topic<String> topic = Topics.start(cluster).topic("chat", String.class);
            Subscription stuck = topic.subscribe(Self.pid());
            String large = "x".repeat(8 << 20);

            for (int i = 0; i < 10; i++) {
                assertThat(stuck.isOpen()).isTrue();
                topic.publish(large);
            }

            assertThat(stuck.isOpen()).isFalse();
        });
    }

    @Test
    void stuckMembersDelayTheirGroupOnceAndGetBackPressureAgainAfterwards() {
        onOneNode(cluster -> {
            Groups groups = Groups.start(cluster);
            var brief = new Hang(Duration.ofMillis(1));
            for (int i = 0; i < 3; i++) {
                groups.join("all", cluster.node().start(new Bounded()));
            }
            groups.broadcast("all", new Hang(Duration.ofMinutes(1)));
            groups.broadcast("all", brief);
            groups.join("all", cluster.node().start(new Bounded()));
            long begun = cluster.node().host().clock().nanos();

            for (int i = 0; i < 20; i++) {
                assertThat(groups.broadcast("all", brief)).isOne();
            }

            assertThat(Duration.ofNanos(cluster.node().host().clock().nanos() - begun)
                            .toSeconds())
                    .isEqualTo(5);
            Self.sleep(Duration.ofMinutes(1));
            for (int i = 0; i < 20; i++) {
                assertThat(groups.broadcast("all", brief)).isEqualTo(4);
            }
        });
    }
}
