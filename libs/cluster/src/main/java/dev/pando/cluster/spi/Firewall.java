package dev.pando.cluster.spi;

import java.net.InetSocketAddress;
import java.time.Duration;

/// Admits or silently drops the frames of a member. Tests use it to partition real nodes, and to add latency.
///
/// A firewall on one node blocks one direction. The sender is not notified: its engine detects the silence, as in
/// production.
@FunctionalInterface
public interface Firewall {

    /// Whether frames from this endpoint are admitted now. The engine's threads call this for each frame, so it
    /// must not block.
    ///
    /// @param sender the address and port that the sender listens on
    boolean admits(InetSocketAddress sender);

    /// How long the next frame from this endpoint is held back; not at all by default. Frames stay in order. The
    /// engine's threads call this for each admitted frame, so it must not block.
    default Duration delay(InetSocketAddress sender) {
        return Duration.ZERO;
    }

    /// Lets everything in.
    static Firewall open() {
        return _ -> true;
    }
}
