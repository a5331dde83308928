package dev.pando.donations.internal;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/// Hash functions without a checked exception.
public final class Digests {

    private Digests() {}

    public static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }
}
