package dev.pando.core;

import static java.util.Objects.requireNonNull;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import org.jspecify.annotations.Nullable;

/// A reference that is unique among all nodes: the identity of a monitor or a call.
public record Ref(NodeName node, long incarnation, long serial) {

    private static final NodeName OF_KEYS = new NodeName("key", "idempotency");

    public Ref {
        requireNonNull(node, "node");
    }

    /// The request id for a caller's idempotency key, see [Node#callOnce]. Equal keys give equal ids, on all nodes and
    /// in all releases: the id is the first 128 bits of the SHA-256 of the key in UTF-16BE.
    ///
    /// @param key any text that is not empty
    public static Ref ofKey(String key) {
        if (key.isEmpty()) {
            throw new IllegalArgumentException("the idempotency key is empty: give each request a key of its own");
        }
        // Do not encode with a charset: that would turn all unpaired surrogates into the same character.
        ByteBuffer text = ByteBuffer.allocate(2 * key.length());
        text.asCharBuffer().put(key);
        try {
            ByteBuffer hash =
                    ByteBuffer.wrap(MessageDigest.getInstance("SHA-256").digest(text.array()));
            return new Ref(OF_KEYS, hash.getLong(), hash.getLong());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("each JDK has SHA-256", e);
        }
    }

    /// Within a node, the serial alone is unique.
    @Override
    public int hashCode() {
        return Long.hashCode(serial * 0x9E37_79B9_7F4A_7C15L);
    }

    // The generated method is slow until it is fully compiled, which a deploy does not wait for.
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Ref that
                && serial == that.serial
                && incarnation == that.incarnation
                && node.equals(that.node);
    }

    @Override
    public String toString() {
        return "#" + node + "." + Long.toString(incarnation, 36) + "." + serial;
    }
}
