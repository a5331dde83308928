/// `pando chaos donations`: clients send donations over HTTP to a cluster of `pando serve`, and keep books. Start
/// with [ChaosDonationsRun].
///
/// - The clients: [ChaosClientsProgram] sends each [ChaosGift] until it is answered. [ChaosClients] hears of it.
/// - The faults: [ChaosDonationsPlan] draws them, and [ChaosDonationsFaults] carries them out on a [ChaosSite].
/// - The checks: [ChaosBooks] compares what was sent, what was answered and what the ledger holds.
/// - The report: [ChaosDonationsReport] and [ChaosDonationsText].
@NullMarked
package dev.pando.proof.chaos.donations;

import org.jspecify.annotations.NullMarked;
