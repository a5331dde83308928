/// Benchmarks of the runtime, the cluster and its registries, beside Pekko and the BEAM.
///
/// Start with [Bench]: it runs each [Work] in fresh virtual machines, once for each [Contender], and makes the
/// [Report].
///
/// - [LocalJvm], [ClusterJvm], [MultiNodeJvm] and [VoterJvm] are the main classes of these JVMs.
/// - `local`, `cluster`, `registry`, `failover` and `global` measure for the command of that name. Each has an
///   interface `…Subject` with what is measured, a `…Meter` that measures it, and Pando's own implementation.
/// - `donations` measures the application beside plain JDBC, with JVMs and a report of its own.
/// - `pekko` implements the same interfaces, and `beam` has the Erlang side.
/// - `check` notices a commit that makes Pando slower.
/// - `codec` compares the first messages of codecs; `command` has the command line and the text of the reports.
/// - `measure`, `child` and `node` are what they share: the clock, the processes and the nodes.
@NullMarked
package dev.pando.bench;

import dev.pando.bench.measure.Work;
import org.jspecify.annotations.NullMarked;
