package dev.pando.donations.service;

/// The permissions of a token.
public enum Role {
    /// Reads donations and totals.
    READ,
    /// Records donations.
    DONATE,
    /// All of that, and adjustments, erasures, imports and notices.
    ADMIN;

    boolean allows(Role needed) {
        return this == ADMIN || this == needed;
    }
}
