package dev.pando.donations;

import org.joda.money.Money;

/// What became of an attempt to adjust a donation.
public sealed interface Adjusting {

    /// The adjustment is in the ledger now and was not before.
    ///
    /// @param left what is left of the donation
    record Adjusted(Money left) implements Adjusting {}

    /// The ledger already has this adjustment id, and nothing was changed.
    ///
    /// @param existing the adjustment that is there
    /// @param sameContent whether it is the same adjustment; if not, two different ones claim one id
    record Duplicate(Adjustment existing, boolean sameContent) implements Adjusting {}

    /// The ledger has no donation of this id.
    record NoDonation() implements Adjusting {}

    /// The adjustment is in another currency than the donation, or more than what is left of it.
    ///
    /// @param left what is left of the donation
    record TooMuch(Money left) implements Adjusting {}
}
