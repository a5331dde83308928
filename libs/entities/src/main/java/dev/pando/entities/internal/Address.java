package dev.pando.entities.internal;

import dev.pando.sql.internal.entities.Key;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/// Where an entity is: its key, in the store of its [Home].
///
/// @param region [Home#GLOBAL] if the entity has none
record Address(String region, Key key) {

    private static final String PSEUDONYM_MARK = "%#";
    private static final int PSEUDONYM_BYTES = 16;

    /// Stands for a regional entity outside of its region, so that its id stays inside. This is a stored format.
    ///
    /// @param entity as [Key#toString], or a pseudonym already
    static String pseudonym(String entity) {
        if (entity.startsWith(PSEUDONYM_MARK)) {
            return entity;
        }
        try {
            byte[] hash = MessageDigest.getInstance("SHA-256").digest(entity.getBytes(StandardCharsets.UTF_8));
            return PSEUDONYM_MARK + HexFormat.of().formatHex(hash, 0, PSEUDONYM_BYTES);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }

    /// The name of this entity as the sender of a message to another home.
    String asRemoteSender() {
        return region.equals(Home.GLOBAL)
                ? key.toString()
                : "an entity in " + StoredText.escape(region) + " "
                        + pseudonym(key.toString()).substring(1);
    }
}
