package dev.pando.entities.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.List;

/// A message on its way to an entity of another [Home]. Its bytes are a stored format.
///
/// @param sender see [Address#asRemoteSender]
@SuppressWarnings("ArrayRecordComponent") // nobody compares them
record Envelope(String kind, String id, String sender, byte[] payload) {

    private static final byte FORMAT = 1;

    byte[] write() {
        List<byte[]> fields = List.of(kind.getBytes(UTF_8), id.getBytes(UTF_8), sender.getBytes(UTF_8), payload);
        ByteBuffer out = ByteBuffer.allocate(
                1 + fields.stream().mapToInt(Envelope::sizeOf).sum());
        out.put(FORMAT);
        fields.forEach(field -> put(out, field));
        return out.array();
    }

    static Envelope read(byte[] bytes) {
        ByteBuffer in = open(bytes, FORMAT);
        return new Envelope(text(in), text(in), text(in), take(in));
    }

    /// Reads past the first byte of a stored value, which is its format.
    ///
    /// @throws IllegalStateException if a later release has written it
    static ByteBuffer open(byte[] bytes, byte format) {
        if (bytes[0] != format) {
            throw new IllegalStateException(
                    "messages between regions have the format " + bytes[0] + " of a later release of Pando");
        }
        return ByteBuffer.wrap(bytes).position(1);
    }

    static int sizeOf(byte[] field) {
        return Integer.BYTES + field.length;
    }

    static void put(ByteBuffer out, byte[] field) {
        out.putInt(field.length).put(field);
    }

    static byte[] take(ByteBuffer in) {
        byte[] field = new byte[in.getInt()];
        in.get(field);
        return field;
    }

    private static String text(ByteBuffer in) {
        return new String(take(in), UTF_8);
    }
}
