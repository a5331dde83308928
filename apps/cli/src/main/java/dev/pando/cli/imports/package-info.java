/// `pando import`, `imports`, `undo`, `totals` and `export`: donations from files to a ledger, and back. Start with
/// `ImportCommand`.
///
/// - `Destination` is where donations go: a `LedgerImport`, or a running service by a `ServiceImport`, whose
///   requests a `ServiceClient` sends. `Progress` says how far it has come, and `Interruption` how to go on.
/// - `ReadingOptions` says how to read the files; `pando demo` has the same options.
/// - `Spool` keeps standard input, and `Rejections` the rows that are no donations.
/// - `ImportReport` is the result, unless there is an `OverlapQuestion`.
/// - The other commands use the `Books` that `BooksOptions` opens. `Figures` formats counts and sums.
@NullMarked
package dev.pando.cli.imports;

import org.jspecify.annotations.NullMarked;
