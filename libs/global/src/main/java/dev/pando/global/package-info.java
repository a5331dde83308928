/// Names that a majority of voters grants, each with a lease and a fencing token.
///
/// Start here: [GlobalRegistry] registers names and finds them.
///
/// - [GlobalConfig]: the voters, the lease, and where voters keep their logs
/// - [GlobalStatus] and [GlobalMeters]: the status of a registry, as a record and as gauges of Micrometer
/// - [GlobalOperator]: operations from any node of the cluster, such as removing lost voters
@NullMarked
package dev.pando.global;

import org.jspecify.annotations.NullMarked;
