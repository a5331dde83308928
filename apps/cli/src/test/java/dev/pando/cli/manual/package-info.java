/// Compiles and runs the Java samples of the manual and of the Javadoc. `Samples` finds them, `Sample` makes a source
/// file of each, and `CompiledSamples` compiles them all in one run.
///
/// `OperatorPagesIT` runs each `PrintedCommand` of the operator's pages in an `OperatorShell`, as `KnownCommands` says.
package dev.pando.cli.manual;
