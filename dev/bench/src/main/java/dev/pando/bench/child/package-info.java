/// The operating-system processes that are measured. [MeasuredProcess] starts them and reads their figures,
/// [MeasuredJvm] is what their main classes share, and [NodePorts] has the ports of their nodes.
@NullMarked
package dev.pando.bench.child;

import org.jspecify.annotations.NullMarked;
