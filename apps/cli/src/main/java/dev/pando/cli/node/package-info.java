/// `pando node`: runs one node in this terminal. Start with [NodeCommand].
///
/// - The options: [MemberOptions], which every command that runs a node has, with [ClusterOptions], which every command
///   that joins a cluster has; `GlobalOptions` and [HttpOptions].
/// - The configuration file: `NodeFile`, read in blocks of `Options`, and `TopologyFile`. [Given] names where a
///   value came from.
/// - While the node runs: `NodeShell` is its JShell, and `NodeWatch` prints which nodes come and go.
/// - The user's own classes: `ApplicationClasses` loads them, and [ShellEngine] shares them with the shell.
@NullMarked
package dev.pando.cli.node;

import org.jspecify.annotations.NullMarked;
