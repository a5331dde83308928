/// The published table: `pando bench table` measures it, and writes it into the manual and the README.
///
/// - [PublishedRow] and [Part] define the table. [SuiteTrials] and [PartMeter] measure it.
/// - [Results] is the data file, with one [Result] for each row.
/// - [Markdown] renders the results, and [Checkout] stores them and rewrites the pages.
@NullMarked
package dev.pando.bench.table;

import org.jspecify.annotations.NullMarked;
