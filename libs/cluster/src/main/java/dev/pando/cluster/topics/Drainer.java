package dev.pando.cluster.topics;

import dev.pando.core.Node;
import dev.pando.core.internal.lifecycle.NodeLifecycle;
import java.util.concurrent.atomic.AtomicInteger;

/// Runs a task in a process that exists only while there is work. Runs never overlap, and each [#wake] is followed
/// by a run that begins after it. Thread-safe.
final class Drainer {

    private final Node node;
    private final Runnable task;
    private final AtomicInteger wakes = new AtomicInteger();

    Drainer(Node node, Runnable task) {
        this.node = node;
        this.task = task;
    }

    /// Never blocks.
    void wake() {
        if (wakes.getAndUpdate(count -> Math.min(count + 1, 2)) == 0) {
            try {
                var _ = node.spawn(this::run);
            } catch (IllegalStateException e) {
                if (!NodeLifecycle.of(node).isStopping()) {
                    throw e;
                }
            }
        }
    }

    private void run() {
        try {
            task.run();
            while (wakes.get() > 1) {
                wakes.set(1);
                task.run();
            }
        } finally {
            if (wakes.getAndSet(0) > 1) {
                wake();
            }
        }
    }
}
