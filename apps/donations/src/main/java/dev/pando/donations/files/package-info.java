/// Reads files of donations as people, spreadsheets and other programs save them.
///
/// Start with [DonationFile], which gives a [TableRow] for each row. [FileOptions] says what the user knows about the
/// file; the rest is found out, or refused with a message that names the option which decides.
///
/// - From bytes to cells: `TextFile` finds the encoding, `LineReader` and `StrictDecoder` cut lines, `CsvRecords` cuts
///   cells, and `Layout` finds the delimiter and the [header][Header].
/// - From cells to donations: `RowReader` reads a row with its `Columns`. `AmountColumn` and `TimeColumn` look at their
///   whole column first; `WrittenNumber`, `WrittenTime`, `MonthNames` and `CurrencyMarks` read one cell. `TotalRows`
///   finds rows that add up others.
@NullMarked
package dev.pando.donations.files;

import org.jspecify.annotations.NullMarked;
