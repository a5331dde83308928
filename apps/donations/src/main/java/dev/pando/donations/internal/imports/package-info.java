/// Decides which rows of some files a ledger lacks. Reads the ledger through a [LedgerView] and never changes it.
///
/// [ImportPlan] has the design. [ImportFiles] reads the files. [ContentMatcher], [IdMatcher] and [RefundMatcher]
/// compare their rows with the ledger, and [Doubts] turns what is ambiguous into a question. [GiftIds], [RowIds]
/// and [ErasedIds] define the ids that ledgers hold.
@NullMarked
package dev.pando.donations.internal.imports;

import org.jspecify.annotations.NullMarked;
