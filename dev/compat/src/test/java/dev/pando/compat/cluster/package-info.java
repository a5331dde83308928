/// Clusters of nodes of an earlier release and of this build.
@NullMarked
package dev.pando.compat.cluster;

import org.jspecify.annotations.NullMarked;
