package dev.pando.proof.chaos.donations;

import java.util.Locale;

/// The purpose of a request.
enum Errand {
    /// Have the donation recorded.
    GIVE,
    /// Have another one recorded under the same key.
    REUSE,
    /// Read the donation.
    READ,
    /// Ask the node that has answered 202 for the status.
    STATUS,
    /// Erase the donor's name.
    ERASE;

    /// For people.
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
