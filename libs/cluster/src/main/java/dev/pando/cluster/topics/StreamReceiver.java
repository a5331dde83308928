package dev.pando.cluster.topics;

import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Consumer;

/// Delivers the messages of one stream once and in order, on whichever path they arrive. Thread-safe.
final class StreamReceiver {

    /// Further early messages are dropped. The origin repeats them.
    private static final long EARLY_BYTES_MAX = 8 << 20;

    private static final long NOT_STARTED = -1;

    private final Consumer<Published> delivery;

    /// The messages that have overtaken an earlier one.
    private final TreeMap<Long, Published> early = new TreeMap<>();

    private long earlyBytes;
    private long delivered = NOT_STARTED;
    private boolean owesAck;
    private long activeNanos;

    /// @param delivery must not block
    StreamReceiver(Consumer<Published> delivery, long nowNanos) {
        this.delivery = delivery;
        this.activeNanos = nowNanos;
    }

    /// Stops waiting for the messages up to a number.
    synchronized void skipTo(long number) {
        delivered = Math.max(delivered, number);
        deliverEarly();
    }

    synchronized void receive(long number, Published message, long nowNanos) {
        activeNanos = nowNanos;
        owesAck = true;
        if (number == delivered + 1) {
            delivered = number;
            delivery.accept(message);
            deliverEarly();
        } else if (number > delivered && earlyBytes < EARLY_BYTES_MAX && early.putIfAbsent(number, message) == null) {
            earlyBytes += message.bytes();
        }
    }

    private void deliverEarly() {
        while (!early.isEmpty() && early.firstKey() <= delivered + 1) {
            Map.Entry<Long, Published> first = early.pollFirstEntry();
            earlyBytes -= first.getValue().bytes();
            if (first.getKey() > delivered) {
                delivered = first.getKey();
                delivery.accept(first.getValue());
            }
        }
    }

    /// The number to acknowledge, if a message has arrived since the last call.
    synchronized OptionalLong takeAck() {
        boolean isDue = owesAck && delivered != NOT_STARTED;
        owesAck = false;
        return isDue ? OptionalLong.of(delivered) : OptionalLong.empty();
    }

    synchronized void dropEarly() {
        early.clear();
        earlyBytes = 0;
    }

    synchronized long activeNanos() {
        return activeNanos;
    }
}
