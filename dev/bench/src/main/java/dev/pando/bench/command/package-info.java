/// `pando bench`. [BenchCommand] has a method for each subcommand. The suites share [SuiteOptions], and [BenchText]
/// and [BenchRow] render their reports.
@NullMarked
package dev.pando.bench.command;

import org.jspecify.annotations.NullMarked;
