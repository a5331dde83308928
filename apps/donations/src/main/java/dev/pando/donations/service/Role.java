package dev.pando.donations.service;

/// What the holder of a token may do.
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
