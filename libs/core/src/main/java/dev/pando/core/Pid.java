package dev.pando.core;

import static java.util.Objects.requireNonNull;

import org.jspecify.annotations.Nullable;

/// The identity of one process on one incarnation of one node. Pids are never reused, so a pid addresses no
/// process once its process or node has ended.
public record Pid(NodeName node, long incarnation, long serial) implements Address, Comparable<Pid> {

    public Pid {
        requireNonNull(node, "node");
    }

    private static final int RADIX = 36;

    /// Reads what [#toString] has written.
    ///
    /// @throws IllegalArgumentException if it is no pid
    public static Pid of(String text) {
        int last = text.lastIndexOf('.');
        int before = text.lastIndexOf('.', last - 1);
        if (before < 1 || !text.startsWith("<") || !text.endsWith(">")) {
            throw new IllegalArgumentException("pid '" + text + "': write <node@host.incarnation.serial>");
        }
        try {
            return new Pid(
                    NodeName.of(text.substring(1, before)),
                    Long.parseLong(text.substring(before + 1, last), RADIX),
                    Long.parseLong(text.substring(last + 1, text.length() - 1)));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("pid '" + text + "': " + e.getMessage(), e);
        }
    }

    /// Within a node, the serial alone is unique.
    @Override
    public int hashCode() {
        return Long.hashCode(serial * 0x9E37_79B9_7F4A_7C15L);
    }

    @Override
    public int compareTo(Pid other) {
        int byNode = node.compareTo(other.node);
        if (byNode != 0) {
            return byNode;
        }
        int byIncarnation = Long.compare(incarnation, other.incarnation);
        return byIncarnation != 0 ? byIncarnation : Long.compare(serial, other.serial);
    }

    // The generated method is slow until it is fully compiled, which a deploy does not wait for.
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Pid that
                && serial == that.serial
                && incarnation == that.incarnation
                && node.equals(that.node);
    }

    @Override
    public String toString() {
        return "<" + node + "." + Long.toString(incarnation, RADIX) + "." + serial + ">";
    }
}
