package dev.pando.proof.chaos.regions;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;

/// Counts the Ethernet frames that contain a text. It also finds a text that TCP has split between two segments.
/// Thread-safe.
final class MarkerSearch {

    private static final int ETHERNET_BYTES = 14;
    private static final int IPV4_BYTES_MIN = 20;
    private static final short TYPE_IPV4 = 0x0800;
    private static final byte PROTOCOL_TCP = 6;

    /// One direction of a TCP connection.
    private record Flow(long addresses, int ports) {}

    /// The last bytes of a flow, and the sequence number that follows them.
    private record Tail(String text, int next) {}

    private final String marker;
    private final Map<Flow, Tail> tails = new HashMap<>();
    private long found;

    MarkerSearch(String marker) {
        this.marker = marker;
    }

    /// @param frame begins with the Ethernet header
    synchronized void search(ByteBuffer frame) {
        boolean isTcp = frame.limit() >= ETHERNET_BYTES + IPV4_BYTES_MIN
                && frame.getShort(12) == TYPE_IPV4
                && frame.get(ETHERNET_BYTES + 9) == PROTOCOL_TCP;
        if ((isTcp ? withTail(frame) : text(frame, 0)).contains(marker)) {
            found++;
        }
    }

    /// The payload of a TCP segment, after the last bytes of the segment that it continues.
    private String withTail(ByteBuffer frame) {
        int tcp = ETHERNET_BYTES + (frame.get(ETHERNET_BYTES) & 0x0f) * 4;
        String payload = text(frame, tcp + (frame.get(tcp + 12) >> 4 & 0x0f) * 4);
        Flow flow = new Flow(frame.getLong(ETHERNET_BYTES + 12), frame.getInt(tcp));
        int sequence = frame.getInt(tcp + 4);
        int next = sequence + payload.length();
        Tail tail = tails.get(flow);
        String joined = tail != null && tail.next() == sequence ? tail.text() + payload : payload;
        boolean isRetransmission = tail != null && next - tail.next() <= 0;
        if (!isRetransmission) {
            tails.put(flow, new Tail(joined.substring(Math.max(0, joined.length() - marker.length() + 1)), next));
        }
        return joined;
    }

    private static String text(ByteBuffer frame, int from) {
        return ISO_8859_1.decode(frame.duplicate().position(from)).toString();
    }

    synchronized long found() {
        return found;
    }
}
