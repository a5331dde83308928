package dev.pando.bench.entities;

import dev.pando.bench.child.MeasuredProcess;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/// The nodes in other JVMs. Closing kills them.
final class FarNodes implements AutoCloseable {

    private final Deque<MeasuredProcess> nodes = new ArrayDeque<>();

    /// Starts one more, and waits until it is ready.
    void start(List<String> command) throws IOException {
        nodes.add(MeasuredProcess.ready(command));
    }

    /// Sends SIGKILL to the oldest, and does not wait.
    void killOldest() {
        nodes.remove().close();
    }

    @Override
    public void close() {
        nodes.forEach(MeasuredProcess::close);
    }
}
