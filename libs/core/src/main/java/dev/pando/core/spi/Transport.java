package dev.pando.core.spi;

import dev.pando.core.wire.Feature;
import java.util.Set;

/// Carries signals to other nodes. Delivery is at-most-once and ordered per pair of processes. No signal is lost
/// while a session lasts.
///
/// A signal is opaque bytes here: the core encodes it in the thread of the sender and decodes it at the receiver.
public interface Transport {

    /// A running node. Its incarnation distinguishes it from earlier starts under the same name.
    record Peer(String node, long incarnation) {}

    /// Called once, before all other methods, with the callback for new sessions.
    void open(Inbound node);

    /// The largest signal this transport takes.
    int signalBytesMax();

    /// Called when the node is given another transport. A transport that could not connect detaches permanently
    /// and returns `true`.
    default boolean detach() {
        return false;
    }

    /// Leaves the cluster, unless that is done already. Called when the node has closed and all its processes have
    /// ended.
    default void close() {}

    /// One session with a peer. A signal that one session has accepted never arrives in another session.
    interface Session {

        /// Queues a signal of at most [#signalBytesMax] bytes, behind all earlier ones.
        ///
        /// With `mayBlock`, the calling process waits while the queue to the peer is full, and may be ended
        /// meanwhile. Without it, the signal bypasses the bound: exit signals, `Down` messages and replies must
        /// never wait.
        ///
        /// @return `true` if the session accepted the signal: then it arrives, or [Receiver#down] is called.
        ///     `false` if the session is over and nothing was sent
        boolean send(byte[] signal, boolean mayBlock);

        /// As a blocking [#send], but waits for room only until `Clock.nanos` reaches the deadline.
        Sent sendBefore(long roomUntilNanos, byte[] signal);

        /// The features that both this node and the peer support.
        default Set<Feature> features() {
            return Set.of();
        }
    }

    /// The outcome of sending a signal.
    enum Sent {
        /// A session accepted the signal.
        TAKEN,
        /// The session is over, or there is none.
        NO_PEER,
        /// The peer's queue stayed full.
        NO_ROOM
    }

    /// The callback through which a transport reports new sessions to its node.
    interface Inbound {

        /// A session has begun. If there was an earlier session with the same peer, [Receiver#down] has been
        /// called for it.
        Receiver up(Peer peer, Session session);
    }

    /// The callbacks of one session. Calls never overlap, and `down` is the last.
    interface Receiver {

        /// A signal has come.
        ///
        /// @param bytes contains the signal in the given range, whose end is exclusive. The transport does not
        ///     change these bytes later
        /// @return `false` if the session is out of sync and must end
        boolean signal(byte[] bytes, int from, int end);

        void down();
    }
}
