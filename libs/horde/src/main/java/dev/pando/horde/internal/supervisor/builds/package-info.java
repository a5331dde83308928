/// Compares the types of the workers in the builds of a cluster. The package `deploy` acts on the differences.
///
/// - [Builds]: the build of each node, and their comparisons
/// - [Specs]: which spec this node runs, and which nodes can run one
@NullMarked
package dev.pando.horde.internal.supervisor.builds;

import org.jspecify.annotations.NullMarked;
