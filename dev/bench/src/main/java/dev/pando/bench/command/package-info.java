/// `pando bench`: [BenchCommand] lists its subcommands. Those that measure Pando beside its peers are
/// [SuiteCommand]s, with [BenchOptions]; [BenchText] and [BenchRow] print their reports.
@NullMarked
package dev.pando.bench.command;

import org.jspecify.annotations.NullMarked;
