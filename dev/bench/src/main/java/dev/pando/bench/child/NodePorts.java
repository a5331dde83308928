package dev.pando.bench.child;

import dev.pando.testkit.FreePorts;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The ports of a measurement's nodes on 127.0.0.1. The first node measures, and the last port is for a node that
/// starts later. It is passed as a command-line argument.
public record NodePorts(List<Integer> ports) {

    public static final String HOST = "127.0.0.1";

    /// The index of the node that measures.
    public static final int NEAR = 0;

    /// The index of the first other node.
    public static final int FAR = 1;

    /// One cookie serves all measurements, since each has its own ports.
    public static final String COOKIE = "pando-bench-on-loopback";

    public NodePorts {
        ports = List.copyOf(ports);
    }

    /// Picks free ports.
    public static NodePorts free(int nodes) {
        return new NodePorts(FreePorts.take(nodes + 1));
    }

    /// How many nodes there are before another one comes.
    public int nodes() {
        return ports.size() - 1;
    }

    /// The index of the node that is started later.
    public int newcomer() {
        return nodes();
    }

    public int port(int index) {
        return ports.get(index);
    }

    /// Where each finds the others, whichever of them are there.
    public List<String> hosts() {
        return ports.stream().map(port -> HOST + ":" + port).toList();
    }

    /// Where all others find the first one that is started.
    public int meeting() {
        return port(FAR);
    }

    /// Ends another node.
    public static void close(AutoCloseable node) {
        try {
            node.close();
        } catch (Exception e) {
            throw new IllegalStateException("the node does not end: " + e, e);
        }
    }

    public String argument() {
        return ports.stream().map(String::valueOf).collect(Collectors.joining(","));
    }

    public static NodePorts parse(String argument) {
        return new NodePorts(
                Stream.of(argument.split(",", -1)).map(Integer::valueOf).toList());
    }
}
