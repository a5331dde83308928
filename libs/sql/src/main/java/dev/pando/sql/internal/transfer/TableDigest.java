package dev.pando.sql.internal.transfer;

import dev.pando.sql.internal.jdbc.BulkRows;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.sql.Types;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The number of rows and the sum of their hashes, which does not depend on their order.
final class TableDigest {

    private final MessageDigest sha;
    private final DataOutputStream values;
    private long rows;
    private long sum;

    TableDigest() {
        try {
            sha = MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JVM has SHA-256", e);
        }
        values = new DataOutputStream(new DigestOutputStream(OutputStream.nullOutputStream(), sha));
    }

    /// Returns the number of rows so far.
    long add(Map<String, @Nullable Object> row) throws IOException {
        for (Object value : row.values()) {
            BulkRows.writeValue(values, Types.BIGINT, value);
        }
        sum += ByteBuffer.wrap(sha.digest()).getLong();
        return ++rows;
    }

    boolean matches(TableDigest other) {
        return rows == other.rows && sum == other.sum;
    }
}
