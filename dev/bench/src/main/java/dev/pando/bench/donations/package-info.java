/// Measures the way of donations through a cluster into the ledger, beside plain JDBC.
///
/// Start with [DonationsBench], whose result is a [DonationsReport].
///
/// - [ClusterImport] starts a [DonationsNode] for each node, and imports [GeneratedRows] through them.
/// - [PlainRecording] writes the same rows into an equal table.
/// - [Cost] is the time that either takes.
@NullMarked
package dev.pando.bench.donations;

import org.jspecify.annotations.NullMarked;
