/// Compiles and runs the Java samples of the manual and of the Javadoc. `Samples` finds them, `Sample` makes a source
/// file of each, and `CompiledSamples` compiles them all in one run.
package dev.pando.cli.manual;
