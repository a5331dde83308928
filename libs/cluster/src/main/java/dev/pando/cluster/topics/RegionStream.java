package dev.pando.cluster.topics;

import dev.pando.core.NodeName;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The messages of this node to one other region that a node there has not acknowledged. It decides what to send to
/// whom, and sends nothing itself. Thread-safe.
final class RegionStream {

    /// Several times the longest round trip on earth, plus the delay of an acknowledgement.
    private static final Duration RETRANSMIT_TIMEOUT = Duration.ofSeconds(1);

    private static final long WINDOW_BYTES = 32 << 20;

    /// A message with its place in the stream.
    record Entry(long number, Published message, long sentNanos) {}

    /// Where a new message goes.
    ///
    /// @param joined the receivers whose first message it is
    record Added(long number, NodeName relay, List<NodeName> joined) {}

    /// Messages that one receiver must get directly, in their order.
    record Retransmission(NodeName receiver, List<Entry> entries) {}

    private static final class Receiver {
        /// It has acknowledged the messages up to this number, or was sent them directly.
        long settled;

        /// 0 until its first acknowledgement. A node that runs no topics sends none.
        long acknowledged;

        long progressNanos;
    }

    private final ArrayDeque<Entry> window = new ArrayDeque<>();
    private final Map<NodeName, Receiver> receivers = new LinkedHashMap<>();
    private long windowBytes;
    private long last;

    /// Selects the relay. It starts at random, so that the publishers spread over the nodes of the region.
    private int rotation;

    RegionStream(int rotation) {
        this.rotation = rotation;
    }

    synchronized boolean isFull() {
        return windowBytes >= WINDOW_BYTES;
    }

    synchronized boolean isEmpty() {
        return window.isEmpty();
    }

    /// Whether the window is empty, and the retransmissions have arrived as well.
    synchronized boolean isDelivered() {
        return window.isEmpty()
                && receivers.values().stream()
                        .allMatch(receiver -> receiver.acknowledged == 0 || receiver.acknowledged == last);
    }

    /// @param connected the nodes of the region; not empty
    synchronized Added add(Published message, List<NodeName> connected, long nowNanos) {
        List<NodeName> joined = new ArrayList<>();
        for (NodeName node : connected) {
            if (!receivers.containsKey(node)) {
                Receiver receiver = new Receiver();
                receiver.settled = last;
                receiver.progressNanos = nowNanos;
                receivers.put(node, receiver);
                joined.add(node);
            }
        }
        window.add(new Entry(++last, message, nowNanos));
        windowBytes += message.bytes();
        return new Added(last, relayOf(connected), joined);
    }

    private NodeName relayOf(List<NodeName> connected) {
        return connected.get(Math.floorMod(rotation, connected.size()));
    }

    synchronized void acknowledged(NodeName node, long number, long nowNanos) {
        Receiver receiver = receivers.get(node);
        if (receiver != null && number > receiver.acknowledged) {
            receiver.acknowledged = number;
            receiver.settled = Math.max(receiver.settled, number);
            receiver.progressNanos = nowNanos;
            trim();
        }
    }

    /// Makes a node start anew with its next session.
    synchronized void remove(NodeName node) {
        receivers.remove(node);
        trim();
    }

    /// Gives up the receivers that are lost, and finds what is overdue at the others. If the relay itself is
    /// overdue, the next node replaces it.
    synchronized List<Retransmission> overdue(List<NodeName> connected, long nowNanos) {
        receivers.keySet().retainAll(connected);
        Optional<NodeName> relay = connected.isEmpty() ? Optional.empty() : Optional.of(relayOf(connected));
        List<Retransmission> overdue = new ArrayList<>();
        receivers.forEach((node, receiver) -> {
            if (isOverdue(receiver, nowNanos)) {
                overdue.add(new Retransmission(
                        node,
                        window.stream()
                                .filter(entry -> entry.number() > receiver.settled)
                                .toList()));
                receiver.settled = last;
                if (relay.filter(node::equals).isPresent()) {
                    rotation++;
                }
            }
        });
        trim();
        return overdue;
    }

    /// A receiver that makes progress is behind a congested link, which a retransmission would congest further.
    private boolean isOverdue(Receiver receiver, long nowNanos) {
        long timeout = RETRANSMIT_TIMEOUT.toNanos();
        return nowNanos - receiver.progressNanos > timeout
                && window.stream()
                        .dropWhile(entry -> entry.number() <= receiver.settled)
                        .limit(1)
                        .anyMatch(oldest -> nowNanos - oldest.sentNanos() > timeout);
    }

    private void trim() {
        long settled = receivers.values().stream()
                .mapToLong(receiver -> receiver.settled)
                .min()
                .orElse(last);
        while (!window.isEmpty() && window.getFirst().number() <= settled) {
            windowBytes -= window.remove().message().bytes();
        }
    }
}
