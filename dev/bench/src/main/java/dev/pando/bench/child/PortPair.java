package dev.pando.bench.child;

import dev.pando.testkit.FreePorts;
import java.util.List;

/// The ports on 127.0.0.1 of the two nodes of a measurement. Travels as command-line arguments.
public record PortPair(int near, int far) {

    public static final int ARGUMENTS = 2;

    /// What the far one prints when the near one may start.
    static final String READY = "ready";

    /// The same for all, since each pair has ports of its own.
    public static final String COOKIE = "pando-bench-on-loopback";

    /// Ports that nobody has now.
    public static PortPair free() {
        List<Integer> ports = FreePorts.take(2);
        return new PortPair(ports.get(0), ports.get(1));
    }

    public int port(Side side) {
        return side == Side.NEAR ? near : far;
    }

    public List<String> arguments() {
        return List.of(String.valueOf(near), String.valueOf(far));
    }

    public static PortPair parse(List<String> arguments) {
        return new PortPair(Integer.parseInt(arguments.get(0)), Integer.parseInt(arguments.get(1)));
    }
}
