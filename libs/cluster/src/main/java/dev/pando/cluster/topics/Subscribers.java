package dev.pando.cluster.topics;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/// The local subscriptions of one topic or presence. Its lock gives all of them the messages in the same order.
final class Subscribers {

    /// A place in the stream of messages: the heap of all that came before it.
    record Offset(Subscribers stream, long bytes) {}

    private final Broker broker;
    private final Set<AbstractSubscription> all = new LinkedHashSet<>(2);
    private long deliveredBytes;

    Subscribers(Broker broker) {
        this.broker = broker;
    }

    synchronized void add(AbstractSubscription subscription) {
        all.add(subscription);
    }

    synchronized void remove(AbstractSubscription subscription) {
        if (all.remove(subscription)) {
            subscription.end = new Offset(this, deliveredBytes);
        }
    }

    synchronized int size() {
        return all.size();
    }

    synchronized List<AbstractSubscription> list() {
        return List.copyOf(all);
    }

    /// Hands a message to each subscription, and runs no subscriber.
    void deliver(Delivery delivery) {
        List<Runnable> ready = new ArrayList<>();
        List<AbstractSubscription> full = new ArrayList<>();
        AbstractSubscription mismatch = null;
        int count;
        synchronized (this) {
            count = all.size();
            deliveredBytes += delivery.heapBytes();
            for (AbstractSubscription subscription : all) {
                if (!subscription.type.isInstance(delivery.message())) {
                    mismatch = subscription;
                } else if (!subscription.offer(delivery, ready)) {
                    full.add(subscription);
                }
            }
        }
        broker.workers().submit(ready);
        full.forEach(AbstractSubscription::overflow);
        broker.backlogs().delivered(delivery, count);
        if (mismatch != null) {
            String text = "skipped a " + delivery.message().getClass().getName() + " for a subscriber of topic '"
                    + mismatch.topic + "' that takes " + mismatch.type.getName() + "; use one type for each topic";
            broker.warnings().warn("type", text, null);
        }
    }

    /// Notifies each subscription that it may have missed messages.
    void gap() {
        List<Runnable> ready = new ArrayList<>();
        synchronized (this) {
            all.forEach(subscription -> subscription.gap(ready));
        }
        broker.workers().submit(ready);
    }
}
