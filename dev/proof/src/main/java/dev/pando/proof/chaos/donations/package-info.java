/// `pando chaos donations`: clients send donations over HTTP to a cluster of `pando serve`, and keep books. Start
/// with [DonationsScenario].
///
/// - The clients: [ClientsProgram] sends each [Gift] until it is answered.
/// - The faults: [DonationsPlan] draws them, and [DonationsFaults] carries them out on a [Site].
/// - The checks: [Books] compares what was sent, what was answered and what the ledger holds.
@NullMarked
package dev.pando.proof.chaos.donations;

import org.jspecify.annotations.NullMarked;
