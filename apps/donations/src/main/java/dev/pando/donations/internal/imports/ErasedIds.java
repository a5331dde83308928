package dev.pando.donations.internal.imports;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/// Replaces the ids of erased donations by keyed hashes. Not thread-safe.
///
/// The id of an imported donation is a plain hash of the donor's name and of fields that an erasure keeps ([GiftIds],
/// [RowIds]), so anybody could confirm a guessed name. The replacement, `source:erased-HMAC.k`, needs the ledger's
/// secret. It is a function of the former id, so a repeated import still recognizes the row.
public final class ErasedIds {

    private static final String MARK = "erased-";
    private static final String ALGORITHM = "HmacSHA256";
    private static final int SECRET_BYTES = 32;

    /// With the mark as long as the hash that it replaces, so the id still fits its column.
    private static final int DIGITS = 25;

    private static final Pattern PLAIN = Pattern.compile("(?<stem>(?<source>.*:)[0-9a-f]{32})(?<number>[.-][0-9]+)");
    private static final Pattern ERASED =
            Pattern.compile("(?<stem>.*:" + MARK + "[0-9a-f]{" + DIGITS + "})(?<number>[.-][0-9]+)");

    private final Mac mac;

    private ErasedIds(String secret) {
        try {
            mac = Mac.getInstance(ALGORITHM);
            mac.init(new SecretKeySpec(HexFormat.of().parseHex(secret), ALGORITHM));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has " + ALGORITHM, e);
        }
    }

    /// Empty if the ledger has replaced no id yet.
    public static Optional<ErasedIds> read(Connection connection) throws SQLException {
        try (PreparedStatement select = connection.prepareStatement("select secret from erasure_key where id = 1");
                ResultSet row = select.executeQuery()) {
            return row.next() ? Optional.of(new ErasedIds(row.getString(1))) : Optional.empty();
        }
    }

    /// If two transactions create the secret at the same time, one fails with a violated key.
    public static ErasedIds readOrCreate(Connection connection) throws SQLException {
        Optional<ErasedIds> existing = read(connection);
        if (existing.isPresent()) {
            return existing.get();
        }
        String secret = newSecret();
        try (PreparedStatement insert =
                connection.prepareStatement("insert into erasure_key (id, secret) values (1, ?)")) {
            insert.setString(1, secret);
            insert.executeUpdate();
        }
        return new ErasedIds(secret);
    }

    /// Gives ids that nobody can compute again.
    public static ErasedIds random() {
        return new ErasedIds(newSecret());
    }

    private static String newSecret() {
        byte[] secret = new byte[SECRET_BYTES];
        new SecureRandom().nextBytes(secret);
        return HexFormat.of().formatHex(secret);
    }

    public static boolean revealsDonor(String id) {
        return PLAIN.matcher(id).matches();
    }

    /// The id after an erasure; empty if it stays.
    public Optional<String> replacement(String id) {
        Matcher plain = PLAIN.matcher(id);
        return plain.matches()
                ? Optional.of(plain.group("source") + hash(plain.group("stem")) + plain.group("number"))
                : Optional.empty();
    }

    /// A replacement without its number, which equal gifts share; empty for any other id.
    static Optional<String> stem(String id) {
        Matcher erased = ERASED.matcher(id);
        return erased.matches() ? Optional.of(erased.group("stem")) : Optional.empty();
    }

    /// The id that a replacement had before.
    ///
    /// @param sibling a plain id whose replacement has the same [#stem]
    static String original(String replacement, String sibling) {
        // Both stems have the same length.
        int length = stem(replacement).orElseThrow().length();
        return sibling.substring(0, length) + replacement.substring(length);
    }

    public String hash(String text) {
        String digits = HexFormat.of().formatHex(mac.doFinal(text.getBytes(StandardCharsets.UTF_8)));
        return MARK + digits.substring(0, DIGITS);
    }
}
