package dev.pando.cluster.internal.credentials;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.security.PublicKey;

/// Writes private keys in PKCS#8, the one form that the JDK reads.
final class Pkcs8 {

    private static final int INTEGER = 0x02;
    private static final int OCTET_STRING = 0x04;
    private static final int SEQUENCE = 0x30;
    private static final byte[] VERSION = {INTEGER, 1, 0};
    private static final int SHORT_MAX = 0x7f;

    private Pkcs8() {}

    /// @param key in PKCS#1 (RSA) or SEC1 (EC), which hold the key's numbers and do not say of which kind it is
    /// @param half the public key, which does name the algorithm
    static byte[] of(byte[] key, PublicKey half) {
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        content.writeBytes(VERSION);
        content.writeBytes(algorithm(half.getEncoded()));
        content.writeBytes(element(OCTET_STRING, key));
        return element(SEQUENCE, content.toByteArray());
    }

    /// The first element in the sequence that a public key is.
    private static byte[] algorithm(byte[] publicKey) {
        ByteBuffer in = ByteBuffer.wrap(publicKey);
        in.get();
        length(in);
        int start = in.position();
        in.get();
        int length = length(in);
        byte[] whole = new byte[in.position() - start + length];
        in.get(start, whole);
        return whole;
    }

    private static int length(ByteBuffer in) {
        int first = Byte.toUnsignedInt(in.get());
        if (first <= SHORT_MAX) {
            return first;
        }
        int length = 0;
        for (int i = first & SHORT_MAX; i > 0; i--) {
            length = (length << Byte.SIZE) | Byte.toUnsignedInt(in.get());
        }
        return length;
    }

    private static byte[] element(int tag, byte[] content) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(tag);
        if (content.length <= SHORT_MAX) {
            out.write(content.length);
        } else {
            // Use the shortest encoding of the length. A fixed four bytes would be BER, which the JDK refuses.
            int bytes = (Integer.SIZE - Integer.numberOfLeadingZeros(content.length) + Byte.SIZE - 1) / Byte.SIZE;
            out.write(SHORT_MAX + 1 + bytes);
            for (int i = bytes - 1; i >= 0; i--) {
                out.write(content.length >> (i * Byte.SIZE));
            }
        }
        out.writeBytes(content);
        return out.toByteArray();
    }
}
