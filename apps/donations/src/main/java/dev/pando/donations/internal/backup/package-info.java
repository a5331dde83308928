/// The file format of a ledger's backup, independent of any database.
///
/// - [BackupWriter] describes the format and writes it. [BackupReader] reads and verifies it.
/// - [TableSummary] has the count, sums and checksum by which two copies of a table are compared.
/// - [NewFile] makes a file appear whole or not at all.
@NullMarked
package dev.pando.donations.internal.backup;

import org.jspecify.annotations.NullMarked;
