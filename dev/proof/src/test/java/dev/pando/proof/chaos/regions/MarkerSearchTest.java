package dev.pando.proof.chaos.regions;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;

final class MarkerSearchTest {

    private static final int HEADER_BYTES = 54;

    private final MarkerSearch search = new MarkerSearch("secret");

    private void send(int port, int sequence, String payload) {
        ByteBuffer frame = ByteBuffer.allocate(HEADER_BYTES + payload.length());
        frame.putShort(12, (short) 0x0800).put(14, (byte) 0x45).put(23, (byte) 6);
        frame.putShort(34, (short) port).putInt(38, sequence).put(46, (byte) 0x50);
        search.search(frame.put(HEADER_BYTES, payload.getBytes(ISO_8859_1)));
    }

    @Test
    void aMarkerIsFoundOnceWhereverTcpSplitsIt() {
        String text = "a secret here";
        for (int split = 0; split <= text.length(); split++) {
            int sequence = Integer.MAX_VALUE - 4;
            send(split, sequence, text.substring(0, split));
            send(split, sequence + split, text.substring(split));

            assertThat(search.found()).isEqualTo(split + 1);
        }
    }

    @Test
    void aRetransmissionBetweenTwoSegmentsHidesNoMarker() {
        send(1, 0, "old");
        send(1, 3, "sec");
        send(1, 0, "old");
        send(1, 6, "ret");

        assertThat(search.found()).isOne();
    }

    @Test
    void segmentsOfDifferentConnectionsAreNotJoined() {
        send(1, 0, "sec");
        send(2, 3, "ret");

        assertThat(search.found()).isZero();
    }

    @Test
    void otherProtocolsAreSearchedToo() {
        search.search(ByteBuffer.wrap("no IP, but a secret".getBytes(ISO_8859_1)));

        assertThat(search.found()).isOne();
    }
}
