/// The operating-system processes that are measured. [MeasuredProcess] starts them and reads their figures,
/// [MeasuredJvm] is what their main classes have in common, and [PortPair] and [NodePorts] are the ports of their
/// nodes.
@NullMarked
package dev.pando.bench.child;

import org.jspecify.annotations.NullMarked;
