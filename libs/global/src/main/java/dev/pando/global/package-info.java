/// Names that a majority of voters grants, each with a lease and a fencing token.
///
/// Start here: [GlobalRegistry] registers names and finds them.
///
/// - [GlobalConfig]: who votes, how long a lease is, and where voters keep their logs
/// - [GlobalStatus] and [GlobalMeters]: how a registry is doing, as a record and as gauges of Micrometer
/// - [GlobalOperator]: what operators do from any node of the cluster, such as giving up lost voters
@NullMarked
package dev.pando.global;

import org.jspecify.annotations.NullMarked;
