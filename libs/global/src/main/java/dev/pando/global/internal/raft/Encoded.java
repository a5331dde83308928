package dev.pando.global.internal.raft;

import dev.pando.core.Node;
import dev.pando.core.wire.WireName;
import java.util.Arrays;

/// A serialized value, compared by its bytes. Voters store keys and values without knowing their types.
@SuppressWarnings("ArrayRecordComponent") // compared by content, see below
@WireName("dev.pando.global.Encoded")
public record Encoded(byte[] bytes) {

    public static Encoded key(Node node, Object key) {
        return new Encoded(node.encodeKey(key));
    }

    public static Encoded value(Node node, Object value) {
        return new Encoded(node.encode(value));
    }

    public int size() {
        return bytes.length;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Encoded(byte[] those) && Arrays.equals(bytes, those);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(bytes);
    }

    /// Personal data may be in it.
    @Override
    public String toString() {
        return bytes.length + " bytes";
    }
}
