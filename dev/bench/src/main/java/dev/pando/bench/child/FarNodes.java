package dev.pando.bench.child;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/// The nodes of a measurement that run in other processes. Closing kills them.
public final class FarNodes implements AutoCloseable {

    private final Deque<MeasuredProcess> nodes = new ArrayDeque<>();

    /// Starts one more, and waits until it is ready.
    public void start(List<String> command) throws IOException {
        add(MeasuredProcess.ready(command));
    }

    public void add(MeasuredProcess node) {
        nodes.add(node);
    }

    /// Sends SIGKILL to the oldest, and does not wait.
    public void killOldest() {
        nodes.remove().close();
    }

    public List<ProcessHandle> handles() {
        return nodes.stream().map(MeasuredProcess::handle).toList();
    }

    /// The processor time that all of them have taken.
    public Duration processorTime() {
        return nodes.stream().map(MeasuredProcess::processorTime).reduce(Duration.ZERO, Duration::plus);
    }

    @Override
    public void close() {
        nodes.forEach(MeasuredProcess::close);
    }
}
