package dev.pando.bench.topics;

import dev.pando.bench.child.NodePorts;
import dev.pando.bench.measure.TopicSubject;
import dev.pando.bench.measure.Waits;
import dev.pando.bench.node.PandoMember;
import dev.pando.cluster.NodeDown;
import dev.pando.cluster.PeerInfo;
import dev.pando.cluster.topics.Presence;
import dev.pando.cluster.topics.Topic;
import dev.pando.cluster.topics.Topics;
import dev.pando.core.Cast;
import dev.pando.core.GenServer;
import dev.pando.core.Protocols;
import dev.pando.core.Self;
import dev.pando.core.Step;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/// A node with Pando's topics, and a callback or a server for each subscriber.
final class PandoTopicNode implements TopicSubject {

    @SuppressWarnings("ArrayRecordComponent") // nobody compares letters
    record Letter(byte[] text) implements Cast {}

    record Viewer(String name) {}

    private record Reader(Deliveries deliveries) implements GenServer<Letter, Boolean> {
        @Override
        public Boolean init() {
            return true;
        }

        @Override
        public Step<Boolean> handle(Letter letter, Boolean state) {
            deliveries.add();
            return Step.noReply(state);
        }
    }

    private final PandoMember member;
    private final int nodes;
    private final Topic<Letter> letters;
    /// Asks the last node to track so many presences.
    private final Topic<Integer> orders;
    private final Presence<Viewer> viewers;

    /// Joins, and returns when the subscribers have subscribed.
    PandoTopicNode(int index, NodePorts ports, int subscribers, boolean asServers, Runnable onReceipt) {
        nodes = ports.nodes();
        member = PandoMember.of(PandoMember.name(index), index, ports, Protocols.none());
        Topics topics = Topics.start(member.cluster());
        letters = topics.topic("letters", Letter.class);
        orders = topics.topic("orders", Integer.class);
        viewers = letters.presence(Viewer.class);

        Topic<Integer> receipts = topics.topic("receipts", Integer.class);
        receipts.subscribe(_ -> onReceipt.run());
        if (index == nodes - 1) {
            orders.subscribe(this::track);
        }
        Deliveries deliveries = new Deliveries(subscribers, () -> receipts.publish(index));
        for (int i = 0; i < subscribers; i++) {
            if (asServers) {
                letters.subscribe(member.node().start(new Reader(deliveries)));
            } else {
                letters.subscribe(_ -> deliveries.add());
            }
        }
        member.join();
    }

    private void track(int presences) {
        for (int i = 0; i < presences; i++) {
            viewers.track("user" + i, new Viewer("User " + i));
        }
    }

    @Override
    public void awaitNodes() {
        member.await(nodes);
    }

    @Override
    public void publish(byte[] message) {
        letters.publish(new Letter(message));
    }

    /// The bytes of all signals so far to the node that got most.
    long bytesSent() {
        return member.cluster().peers().stream()
                .mapToLong(PeerInfo::bytesSent)
                .max()
                .orElseThrow();
    }

    /// Has the last node track presences and kills it. Returns the time from this node's notice of the loss until a
    /// subscriber has seen all of them leave.
    Duration ghostTime(int presences, Runnable killLast) throws InterruptedException {
        CompletableFuture<Long> noticed = new CompletableFuture<>();
        member.cluster().monitorNodes(member.node().spawn(() -> {
            Self.receive(NodeDown.class);
            noticed.complete(System.nanoTime());
        }));
        CompletableFuture<Boolean> full = new CompletableFuture<>();
        CompletableFuture<Long> empty = new CompletableFuture<>();
        viewers.subscribe(diff -> {
            if (diff.count() == presences) {
                full.complete(true);
            } else if (diff.count() == 0 && full.isDone()) {
                empty.complete(System.nanoTime());
            }
        });
        orders.publish(presences);
        Waits.result(full);
        killLast.run();
        return Duration.ofNanos(Waits.result(empty) - Waits.result(noticed));
    }
}
