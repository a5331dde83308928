package dev.pando.proof.chaos.donations;

import java.util.Locale;

/// What a client wants with a request.
enum Errand {
    /// Have the donation recorded.
    GIVE,
    /// Have another one recorded under the same key.
    REUSE,
    /// Read the donation.
    READ;

    /// For people.
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
