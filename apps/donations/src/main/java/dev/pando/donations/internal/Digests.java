package dev.pando.donations.internal;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/// Hash functions without a checked exception.
public final class Digests {

    /// Never updated. A copy costs less than the reflection in `getInstance`.
    private static final MessageDigest EMPTY_SHA_256 = lookUp();

    private Digests() {}

    public static MessageDigest sha256() {
        try {
            return (MessageDigest) EMPTY_SHA_256.clone();
        } catch (CloneNotSupportedException _) {
            return lookUp();
        }
    }

    private static MessageDigest lookUp() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }
}
