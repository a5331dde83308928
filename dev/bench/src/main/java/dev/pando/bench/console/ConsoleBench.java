package dev.pando.bench.console;

import dev.pando.bench.child.MeasuredProcess;
import dev.pando.bench.child.NodePorts;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/// Measures a node with and without a watcher, by turns in one JVM, so that other work on the machine and the luck of
/// the JVM's compiler meet both alike. Another node is called, and shown on the page.
public final class ConsoleBench {

    static final int NODES = 2;

    /// Measures calls and casts on the node, and calls to the other one.
    ///
    /// @param turns how often each work is measured in both ways
    /// @param turn how long each time
    /// @throws IllegalStateException when a JVM fails
    public static List<WatchedWork> run(int turns, Duration turn) throws IOException {
        NodePorts ports = NodePorts.free(NODES - 1);
        try (MeasuredProcess _ = MeasuredProcess.ready(WatchedNode.far(ports))) {
            return WatchedWork.parse(MeasuredProcess.lines(WatchedNode.near(ports, turns, turn)));
        }
    }

    private ConsoleBench() {}
}
