package dev.pando.bench.measure;

import java.util.concurrent.atomic.AtomicLong;

/// One of several nodes whose subscribers share a topic. A node sends a receipt to the first one whenever all its
/// subscribers have got a message.
public interface TopicSubject {

    /// Waits until a message from this node reaches all nodes.
    void awaitNodes() throws InterruptedException;

    void publish(byte[] message);

    /// Counts the deliveries on one node.
    final class Deliveries {
        private final AtomicLong count = new AtomicLong();
        private final int subscribers;
        private final Runnable receipt;

        public Deliveries(int subscribers, Runnable receipt) {
            this.subscribers = subscribers;
            this.receipt = receipt;
        }

        public void add() {
            if (count.incrementAndGet() % subscribers == 0) {
                receipt.run();
            }
        }
    }
}
