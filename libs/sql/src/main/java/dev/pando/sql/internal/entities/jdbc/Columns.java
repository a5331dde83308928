package dev.pando.sql.internal.entities.jdbc;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pando.sql.internal.entities.Item;
import dev.pando.sql.internal.entities.Key;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// How values are stored in the format "entities 1".
public final class Columns {

    private static final int DIGEST_BYTES = 16;
    private static final long MICROS_PER_SECOND = 1_000_000;

    private Columns() {}

    /// Microseconds since the epoch. A time that is over 290,000 years away becomes the last one that fits.
    static long micros(Instant time) {
        long limit = Long.MAX_VALUE / MICROS_PER_SECOND - 1;
        return Math.clamp(time.getEpochSecond(), -limit, limit) * MICROS_PER_SECOND + time.getNano() / 1000;
    }

    static long micros(Duration time) {
        return time.dividedBy(ChronoUnit.MICROS.getDuration());
    }

    public static Instant instant(long micros) {
        return Instant.EPOCH.plus(micros, ChronoUnit.MICROS);
    }

    static int code(Item.Type type) {
        return switch (type) {
            case MESSAGE -> 0;
            case TIMER -> 1;
            case ACTION -> 2;
        };
    }

    public static Item.Type type(int code) {
        return switch (code) {
            case 0 -> Item.Type.MESSAGE;
            case 1 -> Item.Type.TIMER;
            case 2 -> Item.Type.ACTION;
            default -> throw new IllegalStateException("a stored item has the unknown type " + code);
        };
    }

    /// Stands for an entity in indexes, for which two keys together would be too long.
    static byte[] owner(int cluster, Key key) {
        return digest(ByteBuffer.allocate(Integer.BYTES).putInt(cluster).array(), key.kind() + '\0' + key.id());
    }

    static byte[] nameDigest(byte[] owner, Item.Type type, String name) {
        return digest(owner, code(type) + name);
    }

    private static byte[] digest(byte[] prefix, String text) {
        try {
            MessageDigest sha = MessageDigest.getInstance("SHA-256");
            sha.update(prefix);
            return Arrays.copyOf(sha.digest(text.getBytes(UTF_8)), DIGEST_BYTES);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JVM has SHA-256", e);
        }
    }

    /// An item without a trace stores none.
    static byte @Nullable [] trace(String trace) {
        return trace.isEmpty() ? null : trace.getBytes(UTF_8);
    }

    /// An error or a trace, which is stored in UTF-8; empty if there is none.
    public static String text(byte @Nullable [] stored) {
        return stored == null ? "" : new String(stored, UTF_8);
    }
}
