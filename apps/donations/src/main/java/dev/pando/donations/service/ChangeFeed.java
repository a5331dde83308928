package dev.pando.donations.service;

import dev.pando.cluster.topics.Topic;
import dev.pando.cluster.topics.Topics;
import dev.pando.core.ChildSpec;
import dev.pando.core.NodeName;
import dev.pando.core.ProcessBody;
import dev.pando.core.Self;
import dev.pando.core.wire.WireName;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/// Counts the changes of the ledger that this node has made or has heard of.
///
/// A change only raises a counter, and its readers poll that. So a burst of donations costs each open page and each
/// other node a fixed number of messages a second.
final class ChangeFeed {

    private static final String TOPIC = "donations.changes";
    private static final Duration PUBLISH_INTERVAL = Duration.ofMillis(250);

    /// A node has changed the ledger since its last message.
    @WireName("dev.pando.donations.LedgerChanged")
    record Changed(NodeName node) {}

    private final AtomicLong local = new AtomicLong();
    private final AtomicLong remote = new AtomicLong();

    /// Notes that this node has changed the ledger, or may have.
    void changed() {
        local.incrementAndGet();
    }

    /// Differs after each change.
    long version() {
        return local.get() + remote.get();
    }

    /// The process that exchanges changes with the other nodes.
    ChildSpec relay(Topics topics) {
        return ChildSpec.of(TOPIC, (ProcessBody) () -> relay(topics.topic(TOPIC, Changed.class)));
    }

    private void relay(Topic<Changed> topic) {
        NodeName self = Self.node().name();
        var _ = topic.subscribe(Self.pid());
        long published = 0;
        while (true) {
            Self.sleep(PUBLISH_INTERVAL);
            long current = local.get();
            if (current != published) {
                published = current;
                topic.publish(new Changed(self));
            }
            for (var next = Self.receive(Changed.class, Duration.ZERO);
                    next.isPresent();
                    next = Self.receive(Changed.class, Duration.ZERO)) {
                if (!next.get().node().equals(self)) {
                    remote.incrementAndGet();
                }
            }
        }
    }
}
