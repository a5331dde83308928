/// `pando import`, `pando totals` and `pando export`: donations from files to a ledger, and back. Start with
/// `ImportCommand`.
///
/// - `Destination` is where donations go: a `LedgerFolder`, or a running service by a `ServiceImport`, whose requests a
///   `ServiceClient` sends. `Progress` says how far it has come, and `Interruption` how to go on.
/// - `ReadingOptions` says how to read the files; `pando demo` has the same options.
/// - `Spool` keeps standard input, and `Rejections` the rows that are no donations.
/// - `ImportReport` is the result.
/// - `TotalsCommand` and `ExportCommand` use a `LedgerReader`, which `ReaderOptions` opens.
@NullMarked
package dev.pando.cli.imports;

import org.jspecify.annotations.NullMarked;
