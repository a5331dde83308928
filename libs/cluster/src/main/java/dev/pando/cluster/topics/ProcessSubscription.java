package dev.pando.cluster.topics;

import dev.pando.core.Pid;
import java.util.List;

/// Puts messages straight into the mailbox of a process, so that they keep their order with direct messages.
final class ProcessSubscription extends AbstractSubscription {

    private final Pid process;
    private final ProcessBinding binding;
    private volatile boolean overflowed;

    private ProcessSubscription(Broker broker, String topic, Class<?> type, Pid process) {
        super(broker, topic, type);
        this.process = process;
        this.binding = new ProcessBinding(broker.node(), process);
    }

    /// A subscription that closes when the process ends.
    static ProcessSubscription of(Broker broker, String topic, Class<?> type, Pid process) {
        broker.requireRunning();
        ProcessSubscription subscription = new ProcessSubscription(broker, topic, type, process);
        subscription.binding.bind(subscription::close);
        return subscription;
    }

    @Override
    boolean offer(Delivery delivery, List<Runnable> ready) {
        if (!isOpen() || overflowed || broker.node().dispatchers().offer(process, delivery.message())) {
            return true;
        }
        overflowed = true;
        return false;
    }

    @Override
    void overflow() {
        if (closeAsTooSlow("the mailbox of " + process + " is full")) {
            broker.node().send(process, new Overflow(topic, this));
        }
    }

    @Override
    void gap(Runnable action, List<Runnable> ready) {
        runLater(action);
    }

    @Override
    void release() {
        binding.unbind();
    }
}
