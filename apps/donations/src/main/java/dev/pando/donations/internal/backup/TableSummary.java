package dev.pando.donations.internal.backup;

import dev.pando.donations.internal.Digests;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// What two copies of a table must agree on.
///
/// @param sums of the column `amount` by the column `currency`; empty for a table without them
/// @param checksum the sum of the rows' SHA-256 hashes, so it does not depend on the order in which a database returns
///     them
public record TableSummary(long rows, SortedMap<String, String> sums, String checksum) {

    /// Adds up rows in constant memory.
    public static final class Builder {

        private static final BigInteger MODULUS = BigInteger.ONE.shiftLeft(256);

        private final MessageDigest digest = Digests.sha256();
        private final SortedMap<String, BigDecimal> sums = new TreeMap<>();
        private final int currency;
        private final int amount;
        private BigInteger checksum = BigInteger.ZERO;
        private long rows;

        public Builder(List<String> columns) {
            currency = columns.indexOf("currency");
            amount = columns.indexOf("amount");
        }

        /// Includes a row in the summary.
        ///
        /// @throws NumberFormatException if the amount is no number
        public void add(List<@Nullable String> row) {
            rows++;
            for (String value : row) {
                byte[] bytes = value == null ? new byte[0] : value.getBytes(StandardCharsets.UTF_8);
                digest.update(ByteBuffer.allocate(Integer.BYTES)
                        .putInt(value == null ? -1 : bytes.length)
                        .array());
                digest.update(bytes);
            }
            checksum = checksum.add(new BigInteger(1, digest.digest()));
            String code = currency < 0 ? null : row.get(currency);
            String number = amount < 0 ? null : row.get(amount);
            if (code != null && number != null) {
                sums.merge(code, new BigDecimal(number), BigDecimal::add);
            }
        }

        public TableSummary build() {
            SortedMap<String, String> texts = new TreeMap<>();
            sums.forEach((code, sum) -> texts.put(code, sum.stripTrailingZeros().toPlainString()));
            return new TableSummary(rows, texts, checksum.mod(MODULUS).toString(16));
        }
    }
}
