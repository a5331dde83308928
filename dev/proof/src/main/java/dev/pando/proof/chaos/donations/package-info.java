/// `pando chaos donations`: clients send donations over HTTP to a cluster of `pando serve`, and keep books. Start
/// with [DonationsScenario].
///
/// - The clients: [ClientsProgram] sends each [Gift] until it is answered, and the [Treasurer] reads.
/// - The faults: [DonationsPlan] draws them, and [DonationsFaults] and [SplitFaults] inject them into a [Site].
/// - The checks: the [Books] hold what was sent and answered, and the [Audit] compares that with the ledger.
@NullMarked
package dev.pando.proof.chaos.donations;

import org.jspecify.annotations.NullMarked;
