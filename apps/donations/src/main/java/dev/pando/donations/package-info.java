/// An application on Pando: it takes donations from CSV files, works out the zakat, and records each donation
/// once.
///
/// Start with [DonationImport], which sends donations through [DonationRouter]s to their [DonationWorker]s.
///
/// - The domain: [Donation], [Donor], [Zakat], [Receipt], [Recording].
/// - The ledger, in PostgreSQL, SQLite or H2: [Ledger], [LedgerConfig], [LedgerServer], [Entry], [LedgerException].
/// - What the ledger is asked: [DonationQuery] for a [DonationPage], [GroupTotal]s, a [LedgerReport]; an
///   [Adjustment] takes back a donation, with an [Adjusting] as the outcome.
/// - Backup and restore: [BackupFile]. `LedgerTable` lists what it copies.
/// - The import of files into a ledger: [FileImport] reads them, and [ImportRun] records what is missing, with an
///   [ImportResult]. The ledger lists each import as an [ImportRecord], and can undo it ([Undoing]).
/// - The books: [TotalsQuery] for [PeriodTotals], [Refund]s, and [LedgerExport].
/// - The files of release 0.1: [DonationCsv], [CsvMapping], [CsvRow]; [SampleDonations] makes some up.
/// - The nodes: [Workers] decides who starts and names the workers. [DonationProtocols] lists the messages.
@NullMarked
package dev.pando.donations;

import org.jspecify.annotations.NullMarked;
